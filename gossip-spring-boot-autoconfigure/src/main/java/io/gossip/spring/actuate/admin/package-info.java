/** What a server of Spring Boot Admin needs besides the discovery client. */
@NullMarked
package io.gossip.spring.actuate.admin;

import org.jspecify.annotations.NullMarked;
