import{c as o}from"./uni-app.es.C33EEs_O.js";function s(s){o(o=>{const n={...o};s(n)})}export{s as o};
