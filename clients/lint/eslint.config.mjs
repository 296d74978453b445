import js from '@eslint/js'
import prettier from 'eslint-config-prettier'
import vue from 'eslint-plugin-vue'
import globals from 'globals'
import ts from 'typescript-eslint'

export default [
  js.configs.recommended,
  ...ts.configs.recommended,
  ...vue.configs['flat/essential'],
  prettier,
  { files: ['**/*.vue'], languageOptions: { parserOptions: { parser: ts.parser } } },
  // vue-tsc knows the globals of typed files.
  { files: ['**/*.vue', '**/*.ts'], rules: { 'no-undef': 'off' } },
  // Tests run in Node, and pass functions to the browser.
  { files: ['**/*.{js,mjs,cjs}'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  { files: ['**/*.cjs'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
  // A page of the mini-program is named by its route.
  { files: ['resident/src/pages/**'], rules: { 'vue/multi-word-component-names': 'off' } },
]
