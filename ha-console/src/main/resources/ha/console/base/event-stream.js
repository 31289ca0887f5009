// Server-sent events. EventSource could neither send our header nor notice a server without power.

/**
 * Calls `onEvent` for each event, and waits for it. Returns when the stream ends or falls silent.
 * @param {Response} response
 * @param {number} timeoutMs
 * @param {(name: string, data: string) => void | Promise<void>} onEvent
 */
export async function readEventStream(response, timeoutMs, onEvent) {
  if (!response.body) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (;;) {
    const timer = setTimeout(() => reader.cancel(), timeoutMs);
    const part = await reader.read().finally(() => clearTimeout(timer));
    if (part.done) return;
    const events = (rest + part.value).split("\n\n");
    rest = events.pop() ?? "";
    await Promise.all(
      events.map((event) => {
        const [, name = "", data = ""] = /^event: (\w+)\ndata: (.*)$/s.exec(event) ?? [];
        return onEvent(name, data);
      }),
    );
  }
}
