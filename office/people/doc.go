// Package people authenticates an office's staff. It tracks PINs, failed attempts and lockouts,
// who is signed in to each window (a running program with a user interface), and the secrets shared
// by trusted machines.
//
// The staff and their rights are defined in the plan; this package holds their credentials. Like
// the rest of the log, its state is stored on kiosks in public halls, so it contains nothing that
// would allow a PIN to be guessed there:
//
//   - The window derives a key pair from the PIN, a salt and the "pepper", an office secret that
//     only trusted machines can decrypt. It holds the private key briefly and sends a signature.
//     The state stores only the public key, the "verifier".
//   - A signature is valid once, from one window on one machine, so it cannot be replayed from the
//     log.
//   - Secrets are stored encrypted to machines. The rules never decrypt them.
//
// An office is in one of three stages:
//
//   - Until a manager has set the first PIN, sign-in is by name alone, and everybody has every right.
//   - After [SetFirstPIN] the office is "protected". Personal data and management need a sign-in
//     with a PIN, but anybody at a desk can run the queue.
//   - After [RequirePINs] it is also "guarded": the queue needs a sign-in too.
package people
