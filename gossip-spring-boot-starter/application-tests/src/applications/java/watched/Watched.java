package watched;

import reactive.Reactive;
import reactor.blockhound.BlockHound;

/** The application with WebFlux, in which BlockHound fails each blocking call on an event loop. */
public class Watched {

  public static void main(String[] args) {
    BlockHound.install();
    Reactive.main(args);
  }
}
