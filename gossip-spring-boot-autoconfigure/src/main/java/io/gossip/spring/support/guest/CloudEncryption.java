package io.gossip.spring.support.guest;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/** Tells whether an application means Spring Cloud with its properties {@code encrypt.*}. */
final class CloudEncryption {

  static final String ENCRYPTOR = "org.springframework.security.crypto.encrypt.TextEncryptor";

  /** An auto-configuration of Spring Cloud outside the packages that the starter brings. */
  private static final Pattern OTHER_PROJECT =
      Pattern.compile(
          "(org\\.springframework|com\\.alibaba)\\.cloud\\.(?!(autoconfigure|client|commons|configuration|loadbalancer)\\.).*");

  private CloudEncryption() {}

  static boolean isPresent() {
    ClassLoader loader = CloudEncryption.class.getClassLoader();
    return ClassUtils.isPresent("org.springframework.cloud.bootstrap.encrypt.KeyProperties", loader)
        && ClassUtils.isPresent(ENCRYPTOR, loader);
  }

  /** Returns whether a value is encrypted, or the application has more of Spring Cloud. */
  static boolean isMeant(ConfigurableEnvironment environment) {
    return hasOtherProject()
        || environment.getPropertySources().stream().anyMatch(CloudEncryption::hasCipher);
  }

  /** Returns whether the application would have Spring Cloud without the starter. */
  static boolean hasOtherProject() {
    return ImportCandidates.load(AutoConfiguration.class, ClassUtils.getDefaultClassLoader())
        .getCandidates()
        .stream()
        .anyMatch(OTHER_PROJECT.asMatchPredicate());
  }

  private static boolean hasCipher(PropertySource<?> source) {
    return source instanceof EnumerablePropertySource<?> listed
        && Stream.of(listed.getPropertyNames())
            .anyMatch(name -> String.valueOf(listed.getProperty(name)).startsWith("{cipher}"));
  }
}
