// A small action beside the reader's or the guide's text.
import type { ComponentProps, JSX } from "preact";
import { Icon, type IconName } from "#simulator/views/icon.tsx";
import { Button } from "../ui/button";

export const TextAction = ({
  icon,
  children,
  ...props
}: ComponentProps<typeof Button> & { readonly icon?: IconName }): JSX.Element => (
  <Button variant="link" class="text-action" {...props}>
    {icon && <Icon name={icon} />}
    {children}
  </Button>
);
