let n;function t(e){n=e}function i(){const e=n;return n=void 0,e}export{t as p,i as t};
