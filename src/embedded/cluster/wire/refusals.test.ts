import { expect, it } from 'vitest'
import { wrongCluster } from './refusals.ts'

it.each([
  ['x~be785465', 'x~e6993186561aa648', 'only the side there has `discover`'],
  ['x~e6993186561aa648', '2de72d969fb1f033', 'only the side here has `discover`'],
  ['x~2de72d969fb1f033', 'x~e6993186561aa648', 'it was bootstrapped again'],
  ['y~2de72d969fb1f033', 'x~e6993186561aa648', "it is 'x' there, and 'y' here"],
  ['y~be785465', 'x~be785465', "it is 'x' there, and 'y' here"],
  ['2de72d969fb1f033~be785465', '2de72d969fb1f033', 'write ?cluster=~2de72d969fb1f033'],
  ['2de72d969fb1f033', '2de72d969fb1f033~be785465', 'there needs ?cluster=~2de72d969fb1f033'],
])('a process of %s at a peer of %s gets a refusal that says what differs', (theirs, cluster, reported) => {
  expect(wrongCluster(theirs, { self: 'a', cluster, peers: ['a'] })?.message).toContain(reported)
})
