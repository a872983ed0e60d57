package io.gossip.spring.traffic;

import io.gossip.GossipNode;
import io.gossip.Settings;
import io.gossip.Subscription;
import io.gossip.membership.Member;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingsListener;
import io.gossip.spring.service.Shares;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The shares of all services. Each service has one entry in the table of settings, such as {@code
 * gossip.traffic.stock} with {@code 2=10&3=5}, so that no member sees half of a change.
 * Thread-safe.
 */
public final class ShareTable implements Shares.Source, AutoCloseable {

  private static final String PREFIX = "gossip.traffic.";

  /** The key in the state of a member that follows shares. */
  private static final String FOLLOWS = "gossip.shares";

  private static final Pattern SHARE = Pattern.compile("([^=]+)=(\\d{1,3})");

  private final Settings table;
  private final Subscription subscription;
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
  private volatile Map<String, Shares> byService = Map.of();

  /** Follows the table of a node from now on. */
  public ShareTable(GossipNode node) {
    table = node.settings();
    subscription = table.subscribe(new Changes());
    read();
    if (table.whyClosed().isEmpty()) {
      node.put(FOLLOWS, "");
      table.fetch(); // so that the first calls follow them
    }
  }

  static boolean isFollowedBy(Member member) {
    return member.state().containsKey(FOLLOWS);
  }

  @Override
  public Shares of(String service) {
    return byService.getOrDefault(service, Shares.NONE);
  }

  @Override
  public AutoCloseable watch(Runnable task) {
    watchers.add(task);
    return () -> watchers.remove(task);
  }

  Set<String> services() {
    return byService.keySet();
  }

  /**
   * Changes the shares of a service. They are in force here when this returns.
   *
   * @return completes when other members hold the change
   * @throws SettingRefusedException if the table or the change refuses it
   */
  synchronized CompletionStage<Void> change(String service, UnaryOperator<Shares> change) {
    read();
    Shares shares = change.apply(of(service));
    CompletionStage<Void> held =
        table.update(
            Collections.singletonMap(PREFIX + service, shares.isEmpty() ? null : text(shares)));
    read();
    return held;
  }

  @Override
  public void close() {
    subscription.close();
  }

  private synchronized void read() {
    Map<String, Shares> now = new HashMap<>();
    table
        .values()
        .forEach((key, value) -> {
          if (key.startsWith(PREFIX)) {
            String service = key.substring(PREFIX.length());
            Shares shares = parse(value);
            now.put(service, shares.equals(of(service)) ? of(service) : shares);
          }
        });
    if (!now.equals(byService)) {
      byService = Map.copyOf(now);
      watchers.forEach(Runnable::run);
    }
  }

  private static String text(Shares shares) {
    return shares.percents().entrySet().stream()
        .map(each ->
            URLEncoder.encode(each.getKey(), StandardCharsets.UTF_8) + "=" + each.getValue())
        .collect(Collectors.joining("&"));
  }

  /** Any member can write any text. One that makes no sense stands for no shares. */
  static Shares parse(String text) {
    Map<String, Integer> percents = new HashMap<>();
    for (String each : text.split("&", -1)) {
      Matcher share = SHARE.matcher(each);
      if (!share.matches()) {
        return Shares.NONE;
      }
      try {
        percents.put(
            URLDecoder.decode(share.group(1), StandardCharsets.UTF_8),
            Integer.valueOf(share.group(2)));
      } catch (IllegalArgumentException e) {
        return Shares.NONE;
      }
    }
    return percents.values().stream().mapToInt(percent -> percent).sum() > 100
        ? Shares.NONE
        : new Shares(percents);
  }

  private final class Changes implements SettingsListener {

    @Override
    public void onChange() {
      read();
    }

    @Override
    public boolean appliesSettings() {
      return false;
    }
  }
}
