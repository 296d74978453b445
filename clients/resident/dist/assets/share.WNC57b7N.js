function t(t,a){return{title:t||"小区的事，大家一起定",path:a,imageUrl:"/static/share-card.png"}}export{t as s};
