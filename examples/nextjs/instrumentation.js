// Next.js calls this when a server starts, and a development server may call it twice.
export async function register() {
  // After an early `return`, webpack would still compile the import for the edge runtime.
  if (process.env.NEXT_RUNTIME === 'nodejs') {
    const { startJobs } = await import('./jobs.js')
    await startJobs()
  }
}
