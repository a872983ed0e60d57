/** The members and certificates that must not serve, and what an application does about them. */
@NullMarked
package io.gossip.spring.revocation;

import org.jspecify.annotations.NullMarked;
