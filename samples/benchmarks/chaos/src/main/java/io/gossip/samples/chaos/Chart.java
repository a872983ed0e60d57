package io.gossip.samples.chaos;

import java.awt.Color;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * A chart with each call of one run as a dot, from shortly before the fault on: when it was due,
 * and how long it took.
 */
final class Chart {

  /**
   * Time before the fault that the chart shows. The first calls only warm up the customers' code.
   */
  private static final long BEFORE_MICROS = 1_000_000;

  private static final Color ANSWERED = new Color(0x0072B2);
  private static final Color FAILED = new Color(0xD55E00);

  private Chart() {}

  static void write(Path folder, String name, String title, CallLog callLog, long faultTime)
      throws IOException {
    Files.createDirectories(folder);
    XYChart chart =
        new XYChartBuilder()
            .width(900)
            .height(400)
            .title(title)
            .xAxisTitle("seconds after the fault")
            .yAxisTitle("ms")
            .build();
    chart.getStyler().setDefaultSeriesRenderStyle(XYSeries.XYSeriesRenderStyle.Scatter);
    chart.getStyler().setLegendPosition(LegendPosition.OutsideS);
    chart.getStyler().setChartBackgroundColor(Color.WHITE);
    chart.getStyler().setLocale(Locale.ROOT);
    chart.getStyler().setMarkerSize(4);
    add(chart, "answered", ANSWERED, callLog, faultTime, false);
    add(chart, "failed", FAILED, callLog, faultTime, true);
    for (String format : List.of("svg", "png")) {
      try (OutputStream to = Files.newOutputStream(folder.resolve(name + "." + format))) {
        ChartEncoder.saveChart(chart, to, format);
      }
    }
    writeCalls(folder.resolve(name + ".csv"), callLog, faultTime);
  }

  private static void add(
      XYChart chart, String name, Color colour, CallLog callLog, long faultTime, boolean failed) {
    List<Double> seconds = new ArrayList<>();
    List<Double> millis = new ArrayList<>();
    for (CallLog.Call call : callLog.calls()) {
      if (call.failed() == failed && call.due() >= faultTime - BEFORE_MICROS) {
        seconds.add((call.due() - faultTime) / 1e6);
        millis.add(call.took() / 1e3);
      }
    }
    if (!seconds.isEmpty()) {
      XYSeries series = chart.addSeries(name + ": " + seconds.size(), seconds, millis);
      series.setMarker(failed ? SeriesMarkers.DIAMOND : SeriesMarkers.CIRCLE);
      series.setMarkerColor(colour);
    }
  }

  private static void writeCalls(Path file, CallLog callLog, long faultTime) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("customer,seconds,ms,instance,failure");
    for (CallLog.Call call : callLog.calls()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%d,%.6f,%.3f,%s,%s",
              call.customer(),
              (call.due() - faultTime) / 1e6,
              call.took() / 1e3,
              call.instance(),
              call.failure()));
    }
    Files.write(file, lines);
  }
}
