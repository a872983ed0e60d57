package io.gossip.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Marks tests that need hosts. Each method gets a {@link Lab}, which is closed after it. The tests
 * may run at the same time. On a machine that cannot create hosts they are skipped, with the
 * reason.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Timeout(420)
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(LabExtension.class)
public @interface NetworkLab {}
