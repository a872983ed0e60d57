package io.gossip.samples.chaos;

import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** A program that measures something, with options from its command line. */
abstract class Measurement implements Callable<Integer> {

  @CommandLine.Option(names = "--help", usageHelp = true, description = "Show this text.")
  boolean help;

  final void runAndExit(String[] args) {
    Locale.setDefault(Locale.ROOT);
    System.exit(new CommandLine(this).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
  }
}
