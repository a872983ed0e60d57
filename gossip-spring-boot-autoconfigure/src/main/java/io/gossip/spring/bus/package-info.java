/** Spring Cloud Bus over the messages of the cluster, without a broker. */
@NullMarked
package io.gossip.spring.bus;

import org.jspecify.annotations.NullMarked;
