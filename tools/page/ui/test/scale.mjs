// How many cases a test tries, by the rules of tests/support/scale.hpp.
const scale = Number(process.env.WHITEWATER_TEST_SCALE) || 1;

export const scaled = (count) => Math.ceil(count * scale);

// The themes in which a test looks at the same page. The pictures always cover both.
export const themes = scale < 1 ? ['light'] : ['light', 'dark'];
