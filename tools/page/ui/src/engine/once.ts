// Remembers what is derived from an object, such as a run, for as long as the object lives.

export function oncePer<Key extends object, Value>(compute: (key: Key) => Value): typeof compute {
  const known = new WeakMap<Key, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key)!;
  };
}
