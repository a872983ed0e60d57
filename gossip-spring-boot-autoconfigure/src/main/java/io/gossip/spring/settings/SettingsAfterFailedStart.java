package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.membership.OneLine;
import io.gossip.netty.MemberFilter;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.node.IdentityFactory;
import io.gossip.spring.node.NodeFactory;
import io.gossip.spring.node.StreamTlsFactory;
import io.gossip.spring.node.SwimConfigs;
import io.gossip.spring.seeds.SeedsWithoutBeans;
import io.gossip.spring.settings.store.FileSync;
import io.gossip.spring.settings.store.SettingsFile;
import io.gossip.swim.SwimConfig;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * Brings the settings file up to date when beans could not be created with its values. The node
 * starts after the beans, so a correction in the cluster would otherwise never reach this member.
 */
final class SettingsAfterFailedStart implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(SettingsAfterFailedStart.class);

  private final ConfigurableApplicationContext failed;
  private final GossipSettingsProperties settings;
  private final SettingsFile file;

  SettingsAfterFailedStart(
      ConfigurableApplicationContext failed, GossipSettingsProperties settings, SettingsFile file) {
    this.failed = failed;
    this.settings = settings;
    this.file = file;
  }

  @Override
  public void run() {
    if (!file.edits().isEmpty() || AotDetector.useGeneratedArtifacts() || isNodeSetUpInCode()) {
      return;
    }
    try (GossipNode node = createNode()) {
      // Without beans, nothing could check an edit that is made meanwhile.
      FileSync sync =
          new FileSync(file, node.settings(), edits -> refuseEdits(), lines -> refuseEdits());
      node.start();
      node.settings()
          .fetchFromMember()
          .toCompletableFuture()
          .get(settings.startupTimeout().toNanos(), TimeUnit.NANOSECONDS);
      sync.sync();
      if (sync.problems().isEmpty()) {
        log.info("The next start finds the present settings of the cluster in {}", sync.path());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      log.info(
          "No member has sent newer settings for the next start ({})", OneLine.of(e.toString()));
    }
  }

  /** A node without these beans could join another cluster, or with less protection. */
  private boolean isNodeSetUpInCode() {
    ConfigurableListableBeanFactory beans = failed.getBeanFactory();
    return Stream.of(
            GossipNode.class,
            GossipNodeCustomizer.class,
            GossipConnectionDetails.class,
            MemberFilter.class,
            SwimConfig.class)
        .flatMap(type ->
            Stream.of(
                BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false)))
        .anyMatch(name ->
            !beans.containsBeanDefinition(name)
                || !String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
                    .startsWith("io.gossip.spring.autoconfigure."));
  }

  private GossipNode createNode() {
    Binder binder = Binder.get(failed.getEnvironment());
    GossipProperties properties = binder.bindOrCreate("gossip", GossipProperties.class);
    SslBundles bundles = readBundles();
    return new NodeFactory(
            properties,
            binder.bindOrCreate("gossip.instance", GossipInstanceProperties.class),
            failed.getEnvironment())
        .withSources(SeedsWithoutBeans.of(binder))
        .create(
            SwimConfigs.of(properties, binder),
            properties.seeds(),
            new StreamTlsFactory(properties.ssl(), bundles),
            IdentityFactory.of(properties, bundles),
            null,
            Stream.of(SettingsAuthority.of(settings, () -> bundles)));
  }

  private SslBundles readBundles() {
    try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
      context.setEnvironment(failed.getEnvironment());
      context.setClassLoader(failed.getClassLoader());
      context.register(SslAutoConfiguration.class);
      context.refresh();
      return context.getBean(SslBundles.class);
    }
  }

  private static void refuseEdits() {
    throw new SettingRefusedException(
        SettingRefusedException.Reason.NOT_ALLOWED, "the edit waits for the next start");
  }
}
