// Exposes a component's state to the style sheets. A `:has()` on the body would restyle the page at every change.
import { useLayoutEffect } from "preact/hooks";

export function useBodyClass(name: string, isOn: boolean): void {
  useLayoutEffect(() => {
    document.body.classList.toggle(name, isOn);
    return () => document.body.classList.remove(name);
  }, [isOn]);
}
