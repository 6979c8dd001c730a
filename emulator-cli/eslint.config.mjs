import js from '@eslint/js';
import globals from 'globals';

// The pages load classic scripts. One that uses another's top-level name declares it in a
// `/* global Name */` comment, and the other in `/* exported Name */`.
// `npm run check` starts ESLint in the repository's root, to reach the validation's servers too.
export default [
  {ignores: ['**/target/', '**/*.min.js', 'runs/']},
  js.configs.recommended,
  {files: ['**/real-systems/**/*.js'], languageOptions: {sourceType: 'commonjs', globals: globals.node}},
  {
    files: ['**/src/main/resources/**/*.js'],
    languageOptions: {sourceType: 'script', globals: {...globals.browser, uPlot: 'readonly'}},
    rules: {
      eqeqeq: ['error', 'always', {null: 'ignore'}],
      'no-redeclare': ['error', {builtinGlobals: false}],
      'no-var': 'error',
      'prefer-const': ['error', {ignoreReadBeforeAssign: true}],
    },
  },
];
