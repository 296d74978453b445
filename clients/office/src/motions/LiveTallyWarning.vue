<template>
  <p class="told w" role="status">
    投票期间公布全部票数，别人对比前后的面积，就能推算出刚投票的那一户选了什么。没有议事规则要求的，请选“谁已参与”。
  </p>
</template>
