/**
 * Keys, sealed datagrams and sealed streams, as docs/contributing/PROTOCOL.md describes them. The
 * package does no I/O: it reads and returns {@code ByteBuffer}s. It uses the cryptography of the
 * JDK and, for Ed25519, Bouncy Castle if it is present.
 *
 * <p>Applications may use only the types that docs/reference/API.md lists. The others may change.
 */
@NullMarked
package io.gossip.crypto;

import org.jspecify.annotations.NullMarked;
