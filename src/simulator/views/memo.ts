// Memoises a component on shallow prop equality, because few elements change from one frame to the next.
import { Component, type JSX } from "preact";

type Drawing = JSX.Element | null;

export function memo<P extends object>(draw: (props: P) => Drawing): new (props: P) => Component<P> {
  return class extends Component<P> {
    // Runs hundreds of times per frame, so it allocates nothing.
    override shouldComponentUpdate(next: P): boolean {
      for (const name in next) if (next[name] !== this.props[name]) return true;
      return false;
    }

    override render(props: P): Drawing {
      return draw(props);
    }
  };
}
