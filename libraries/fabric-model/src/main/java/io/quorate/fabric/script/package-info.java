/**
 * The requests that users bring for a real server. A {@code RequestScript} is a whole file, a
 * {@code ScriptLine} is one request, and a {@code Mark} says how a client sends the request.
 * Nothing here knows the server's protocol. docs/test/servers.md describes the format.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.script;

import org.jspecify.annotations.NullMarked;
