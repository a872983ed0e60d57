/**
 * The messages between members and their binary format, as docs/contributing/PROTOCOL.md describes
 * them. The package does no I/O: it reads and writes {@code ByteBuffer}s.
 *
 * <p>Applications may use only the types that docs/reference/API.md lists. The others may change.
 */
@NullMarked
package io.gossip.wire;

import org.jspecify.annotations.NullMarked;
