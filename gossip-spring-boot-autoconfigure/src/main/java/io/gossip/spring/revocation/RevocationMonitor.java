package io.gossip.spring.revocation;

import io.gossip.GossipNode;
import io.gossip.Revocations;
import io.gossip.Subscription;
import io.gossip.membership.Member;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.lifecycle.LookUpPreparation;
import io.gossip.spring.lifecycle.ServiceAnnouncement;
import io.gossip.spring.service.RevocationObserver;
import io.gossip.spring.service.RevocationText;
import io.gossip.spring.service.RevocationsInUse;
import io.gossip.spring.support.file.SharedFile;
import io.gossip.spring.support.tasks.BackgroundLifecycle;
import io.gossip.spring.support.tasks.Debouncer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/** Gets the revocation list when the application starts, and keeps it up to date. */
public final class RevocationMonitor extends BackgroundLifecycle
    implements RevocationsInUse, LookUpPreparation, DisposableBean {

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Logger log = LoggerFactory.getLogger(RevocationMonitor.class);

  private final GossipNode node;
  private final GossipRevocationProperties properties;
  private final Iterable<RevocationObserver> observers;
  private final SourcePoller poller;
  private final OwnStanding standing;
  private final @Nullable RevocationFile file;
  private final MemberClocks clocks = new MemberClocks(Clock.systemUTC(), System::nanoTime);
  private final Debouncer saving =
      new Debouncer("gossip-revocation-file", Duration.ZERO, Duration.ZERO, this::save);
  private final Failures checkFailures =
      new Failures("The check of the revocation list", "It is tried again");
  private final List<Subscription> subscriptions = new ArrayList<>();
  private volatile CompletableFuture<Void> fetched = new CompletableFuture<>();

  /**
   * Does nothing before the start.
   *
   * @param source {@code null} if the application has none
   */
  public RevocationMonitor(
      GossipNode node,
      GossipRevocationProperties properties,
      @Nullable RevocationSource source,
      ServiceAnnouncement announcement,
      Iterable<RevocationObserver> observers) {
    super("gossip-revocation");
    this.node = node;
    this.properties = properties;
    this.observers = observers;
    this.poller = new SourcePoller(node, source, properties);
    this.standing = new OwnStanding(node, properties, announcement);
    String path = properties.file();
    this.file =
        path == null || path.isBlank()
            ? null
            : new RevocationFile(
                SharedFile.parse("gossip.revocation.file", path),
                node.revocations(),
                source != null);
  }

  @Override
  protected void begin() {
    Revocations revocations = node.revocations();
    observers.forEach(
        observer -> subscriptions.add(revocations.subscribe(observer::onRevocations)));
    if (file != null) {
      file.open();
      subscriptions.add(revocations.subscribe(saving::trigger));
      saving.trigger();
    } else if (isWritable()) {
      log.warn("Revocations are lost when all members stop: set gossip.revocation.file");
    }
    if (poller.hasSource()) {
      subscriptions.add(node.messages().subscribe(poller));
    }
    awaitList();
    check();
    subscriptions.add(revocations.subscribe(standing::update));
    background.repeat(this::check, Duration.ZERO, PAUSE);
  }

  @Override
  public void stop() {
    super.stop();
    poller.stop();
    subscriptions.forEach(Subscription::close);
    subscriptions.clear();
    if (file != null) {
      file.close();
    }
  }

  /** Gets the list, so that a look-up during the start finds no revoked instance. */
  @Override
  public void prepareLookUp() {
    if (file != null) {
      file.open();
    }
    awaitList();
  }

  /** Ends what a look-up has begun, if the context fails before this monitor has started. */
  @Override
  public void destroy() {
    poller.stop();
  }

  @Override
  public int getPhase() {
    return GossipLifecycle.PHASE + 1;
  }

  /** Returns the list and the state of this instance. */
  RevocationsDescriptor describe() {
    RevocationList list = node.revocations().list();
    Map<Revocation, List<String>> affected = new HashMap<>();
    for (Member member : node.members().members()) {
      list.find(member)
          .ifPresent(entry ->
              affected.computeIfAbsent(entry, any -> new ArrayList<>()).add(member.id().value()));
    }
    return new RevocationsDescriptor(
        list.revision(),
        list.isComplete(),
        list.confirmedAt().orElse(null),
        standing.isStale(list),
        properties.whenStale().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        isWritable(),
        standing.refusal(),
        problems(),
        list.entries().stream()
            .map(entry ->
                new RevocationsDescriptor.Entry(
                    RevocationText.name(entry.kind()),
                    entry.subject(),
                    entry.until(),
                    affected.getOrDefault(entry, List.of())))
            .toList());
  }

  GossipNode node() {
    return node;
  }

  OwnStanding standing() {
    return standing;
  }

  SourcePoller poller() {
    return poller;
  }

  MemberClocks clocks() {
    return clocks;
  }

  long fileFailures() {
    return file == null ? 0 : file.failures().count();
  }

  boolean isWritable() {
    return node.revocations().canSign() && !poller.hasSource();
  }

  boolean save() {
    return file != null && file.save();
  }

  /** Does what is due, and never waits for the source or the disk. */
  void check() {
    try {
      try {
        confirm();
      } finally {
        standing.update();
      }
      checkFailures.succeeded();
    } catch (Exception e) { // also checked ones, of the application's listeners
      checkFailures.failed(e);
    }
    if (isWritable()) {
      clocks.observe(node.id(), node.members().members());
    }
    poller.askIfDue();
    if (file != null && file.failures().problem() != null) {
      saving.trigger();
    }
  }

  private List<String> problems() {
    return Stream.of(
            poller.failures().problem(),
            file == null ? null : file.failures().problem(),
            checkFailures.problem())
        .filter(Objects::nonNull)
        .toList();
  }

  private synchronized void awaitList() {
    CompletableFuture<?> asked = poller.start();
    fetched = node.revocations().fetch().toCompletableFuture();
    if (node.revocations().canSign()) {
      fetched.thenRun(poller::askHere); // the fetched list may have entries that are lifted by now
    }
    try {
      CompletableFuture.allOf(asked, fetched)
          .get(properties.startupTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.warn(
          "The revocation list has not arrived within gossip.revocation.startup-timeout, {} ms; the"
              + " start goes on",
          properties.startupTimeout().toMillis());
    }
  }

  /** An authority that has lost its list must not sign that nothing is revoked. */
  private void confirm() {
    boolean knowsList = file == null || file.wasRead() || node.revocations().list().revision() > 0;
    boolean isFetched = fetched.isDone() && !fetched.isCompletedExceptionally();
    // Its seeds may be started only when it is ready, so it must not wait for them.
    boolean wouldRefuseAlone =
        standing.whyStaleListRefuses(node.revocations().list()) != null
            && node.members().members().size() == 1;
    if (isWritable() && knowsList && (isFetched || wouldRefuseAlone)) {
      node.revocations().confirm(properties.interval());
    }
  }
}
