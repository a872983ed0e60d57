package io.gossip.spring.support.guest;

import java.util.Map;
import java.util.Objects;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.BootstrapRegistryInitializer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.cloud.bootstrap.TextEncryptorConfigBootstrapper;
import org.springframework.cloud.bootstrap.encrypt.KeyProperties;
import org.springframework.cloud.bootstrap.encrypt.RsaProperties;
import org.springframework.cloud.bootstrap.encrypt.TextEncryptorUtils;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Lets an application keep properties such as {@code encrypt.salt} for itself. Spring Cloud reads
 * them before and after the files of profiles, and stops the start if it can make no encryptor of
 * them. Where it is not meant, it gets none of them instead.
 */
final class OwnEncryptProperties
    implements BootstrapRegistryInitializer, EnvironmentPostProcessor, Ordered {

  @Override
  public void initialize(BootstrapRegistry registry) {
    if (CloudEncryption.isPresent()) {
      Keys.register(registry);
    }
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 1; // just before Spring Cloud decrypts the environment
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (CloudEncryption.isPresent()
        && GuestRules.areOn(Binder.get(environment))
        && Keys.areUnusable(Binder.get(environment))
        && !CloudEncryption.isMeant(environment)) {
      DefaultPropertiesPropertySource.addOrMerge(
          Map.of("spring.cloud.decrypt-environment-post-processor.enabled", false),
          environment.getPropertySources());
    }
  }

  /** A separate class, because an application without Spring Cloud does not have these types. */
  private static final class Keys {

    static void register(BootstrapRegistry registry) {
      register(registry, KeyProperties.PREFIX, KeyProperties.class);
      if (TextEncryptorConfigBootstrapper.RSA_IS_PRESENT
          && TextEncryptorConfigBootstrapper.BCPROV_IS_PRESENT) {
        register(registry, RsaProperties.PREFIX, RsaProperties.class);
      }
    }

    private static <T> void register(BootstrapRegistry registry, String prefix, Class<T> type) {
      InstanceSupplier<T> earlier = registry.getRegisteredInstanceSupplier(type);
      registry.register(
          type,
          context -> {
            Binder binder = Objects.requireNonNull(context.get(Binder.class));
            if (GuestRules.areOn(binder)
                && areUnusable(binder)
                && !CloudEncryption.hasOtherProject()) {
              return BeanUtils.instantiateClass(type);
            }
            return earlier == null ? binder.bindOrCreate(prefix, type) : earlier.get(context);
          });
    }

    static boolean areUnusable(Binder binder) {
      try {
        KeyProperties keys = binder.bindOrCreate(KeyProperties.PREFIX, KeyProperties.class);
        RsaProperties rsa = binder.bindOrCreate(RsaProperties.PREFIX, RsaProperties.class);
        if (TextEncryptorUtils.keysConfigured(keys)) {
          TextEncryptorUtils.createTextEncryptor(keys, rsa);
        }
        return false;
      } catch (RuntimeException | LinkageError e) { // a PEM key needs Bouncy Castle
        return true;
      }
    }
  }
}
