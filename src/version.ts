/** The package's version. A test checks it against package.json. */
export const version = '1.0.0-rc.3'
