function t(){let t="digit";return t="text","text"}export{t as s};
