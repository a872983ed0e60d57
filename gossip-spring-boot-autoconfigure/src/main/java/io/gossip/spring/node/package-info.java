/** Creates the node from the application's properties and SSL bundles. */
@NullMarked
package io.gossip.spring.node;

import org.jspecify.annotations.NullMarked;
