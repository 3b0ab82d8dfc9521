import { documentedExample } from '../conformance/documented-example.ts'

// The example registers its own tests.
await documentedExample('guides/testing', '## Testing a job')
