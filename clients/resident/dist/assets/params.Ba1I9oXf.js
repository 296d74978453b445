import{c as o}from"./uni-app.es.BB71Nq0t.js";function s(s){o(o=>{const n={...o};s(n)})}export{s as o};
