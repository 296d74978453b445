# Every resident's and public operation, by task. A test that gets an error code which is not listed here fails.
introduction: |
  老旧小区改造的后端接口。第一次对接请先读[对接指南](/manual/zh/api.md)。登录后把令牌填入 Authorize，即可在本页试用；请求会真实生效，示例中的编号须换成查到的值。防火墙只放行 GET 和 POST 的，PUT、PATCH、DELETE 都可写成 `POST …?_method=PUT` 的形式。

  封存后的结果默认附各户参与情况表；尚未核实身份的居民也因此能回答意愿征询（要求身份凭证或纸质票双人复核的除外），经工作人员核对后计入。起草时设 `door_list: false` 的，不附此表，他们会得到 409 `verification_needed`。发布后不能更改。
problem: 请求失败。另见[通用错误和全部错误码](/manual/zh/errors.md)。
common_errors: [bad_request, content_type_unsupported, idempotency_key_invalid, too_large, token_missing, token_invalid,
  forbidden, not_found, invalid_request, idempotency_key_reused, rate_limited, busy, timeout, database_unavailable,
  files_unavailable, wechat_unavailable, storage_full, outcome_unknown, internal_error]

tasks:
  - name: 登录
    description: 用 wx.login 的 code 换取令牌
    operations:
      - id: post-auth-wechat
        summary: 微信登录
        errors: [wechat_code_invalid, wechat_user_blocked]
      - id: get-me
        summary: 查看当前账号
      - id: get-me-sessions
        summary: 列出已登录的设备
      - id: delete-auth-session
        summary: 退出登录
      - id: delete-me-sessions-id
        summary: 让另一台设备退出
      - id: delete-me-sessions
        summary: 在所有设备上退出
  - name: 绑定房屋
    description: 选门牌，同意条款书，核对身份
    operations:
      - id: get-estates
        summary: 查找小区
      - id: get-estates-id-units
        summary: 列出小区的楼栋和单元
      - id: get-estates-id-properties
        summary: 列出小区的门牌
      - id: get-public-privacy
        summary: 读取个人信息告知书
      - id: post-me-bindings
        summary: 申请绑定房屋
        errors: [phone_code_invalid, practice_refused, privacy_not_accepted, too_many_tries]
      - id: post-me-bindings-id-details
        summary: 给待核实的申请补充电话、照片或姓名
        errors: [binding_decided]
      - id: get-me-bindings-id-answer
        summary: 核实以前查看意愿征询或问卷，以及自己的回答
        errors: [binding_decided, verification_needed]
      - id: put-me-bindings-id-answer
        summary: 核实以前回答意愿征询或问卷，等社区核对
        errors: [answer_decided, binding_decided, motion_not_open, name_needed, survey_not_open, too_many_homes,
          verification_needed]
      - id: get-me-household-requests-id
        summary: 查看别人对我的房屋的绑定申请
      - id: post-me-household-requests-id-answer
        summary: 确认或拒绝我的租客、家人
        errors: [binding_decided]
      - id: get-me-bindings
        summary: 列出我绑定的房屋
      - id: get-me-other-homes
        summary: 列出我在同一小区的其他房屋
      - id: post-me-other-homes
        summary: 凭已有的核对绑定其他房屋
        errors: [too_many_tries]
      - id: delete-me-bindings-id
        summary: 解除绑定
  - name: 首页和消息
    description: 待办事项、站内消息和微信提醒
    operations:
      - id: get-me-home
        summary: 读取首页：房屋、待办、诉求和未读数
      - id: get-inbox
        summary: 列出消息，每件事只列最新一条
      - id: post-inbox-id-read
        summary: 把一条消息标为已读
      - id: post-inbox-read
        summary: 把全部消息标为已读
      - id: get-me-subscriptions
        summary: 查看订阅消息模板和剩余次数
      - id: post-me-subscriptions
        summary: 上报订阅消息的授权结果
  - name: 投票
    description: 读表决，投票，看进展
    operations:
      - id: get-motions
        summary: 列出本小区的表决
      - id: get-motions-id
        summary: 查看表决和我可以投的票
      - id: put-motions-id-ballots-voter_id
        summary: 投票或改票
        errors: [ballot_disputed, ballot_settled, motion_not_open, not_your_ballot, owner_has_answered,
          part_of_assembly, proof_too_weak, too_many_changes]
      - id: get-motions-id-tally
        summary: 查看表决进展或结果
        errors: [evidence_broken]
      - id: get-motions-id-files
        summary: 列出表决的附件
      - id: get-motions-id-files-file_id
        summary: 下载表决的附件
      - id: get-assemblies-id
        summary: 查看业主大会的议题和我可以投的票
      - id: put-assemblies-id-ballots-voter_id
        summary: 一次提交业主大会的全部议题
        errors: [ballot_disputed, ballot_settled, motion_not_open, not_your_ballot, owner_has_answered, proof_too_weak,
          too_many_changes]
      - id: get-assemblies-id-tally
        summary: 查看业主大会各议题的进展或结果
        errors: [evidence_broken]
  - name: 核验回执和结果
    description: 验签，确认自己的票已计入
    operations:
      - id: get-public-result-key
        summary: 获取验证回执和结果的公钥
      - id: get-motions-id-ballots-voter_id-proof
        summary: 获取我的票已计入结果的证明
        errors: [evidence_broken, motion_not_closed, not_your_ballot]
      - id: get-motions-id-participation
        summary: 查看各户参与情况表（名册上的业主）
        errors: [motion_not_closed, evidence_broken]
      - id: put-motions-id-evidence-request
        summary: 向街道申请证据包
        errors: [motion_not_closed]
      - id: get-motions-id-evidence-request
        summary: 查看能否下载证据包
      - id: get-motions-id-evidence-zip
        summary: 下载证据包（监票人或已获批准的业主）
        errors: [evidence_not_granted, motion_not_closed]
  - name: 认缴出资
    description: 只记账，不收款
    operations:
      - id: post-pledges
        summary: 为小区自愿出钱、出力或出物
        errors: [above_maintenance_balance, fund_motion_needed, owners_only, source_not_contributors]
      - id: put-lift-plans-id-pledges-property_id
        summary: 按电梯方案的当前版本认缴
        errors: [above_lift_cost, above_maintenance_balance, above_own_share, agreement_signed, home_not_joined,
          money_came_in, motion_not_passed, not_your_home, other_variant_in_force, owner_has_pledged, owners_only,
          plan_outdated, plan_withdrawn, source_not_contributors]
      - id: get-collections-id
        summary: 查看按户筹资的总额和我家的金额
      - id: put-collections-id-pledges-property_id
        summary: 认缴按户筹资中我家的金额，或者这次不出
        errors: [collection_amount_changed, collection_not_open, money_came_in]
      - id: get-pledges
        summary: 列出我的认缴和到账情况
      - id: post-pledges-id-withdraw
        summary: 撤回认缴（签署协议之前）
        errors: [agreement_signed, money_came_in, pledge_over]
      - id: put-pledges-id-said-paid
        summary: 告诉社区“我交了”，或者收回这句话；不入账
        errors: [nothing_to_pay]
      - id: post-pledges-id-top-up
        summary: 同意结算后超出签约份额的补缴
        errors: [lift_suspended, settlement_outdated, top_up_changed]
      - id: post-pledges-id-top-up-decline
        summary: 不同意补缴；以后仍可同意
        errors: [lift_suspended, settlement_outdated, top_up_changed]
      - id: get-pledges-id-certificate
        summary: 读取出资证明的文字
        errors: [nothing_to_certify]
      - id: get-pledges-id-certificate-pdf
        summary: 下载出资证明
        errors: [nothing_to_certify]
      - id: get-estates-id-funds
        summary: 查看小区改造资金的收支
      - id: get-lift-plans-id-funds
        summary: 查看电梯资金的收支
  - name: 反映问题
    description: 投诉、咨询、求助和建议
    operations:
      - id: get-complaint-categories
        summary: 列出问题类别和承办部门
      - id: post-complaint-suggestions
        summary: 根据文字推荐类别并识别险情
      - id: get-estates-id-like-complaints
        summary: 查找附近的同类问题（不含原文）
      - id: get-streets
        summary: 列出街道（说不出小区时选择）
      - id: post-complaints
        summary: 提交诉求
        errors: [owners_only, objected_before, record_withdrawn, nothing_to_deny]
      - id: get-complaints
        summary: 列出我的诉求
      - id: get-complaints-id
        summary: 查看诉求的办理进展
      - id: get-complaints-id-files-file_id
        summary: 下载诉求的照片或录音
      - id: post-complaints-id-messages
        summary: 回复留言，或者补充文字和照片
        errors: [step_not_allowed, too_many_messages]
      - id: post-complaints-id-me-too
        summary: 加入邻居的诉求（我也遇到）
        errors: [complaint_closed, not_a_neighbour]
      - id: post-complaints-id-rating
        summary: 评价办理结果
        errors: [step_not_allowed]
      - id: post-complaints-id-reopen
        summary: 要求重新办理（15天内，最多两次）
        errors: [step_not_allowed]
  - name: 填写问卷
    description: 按户或按人作答
    operations:
      - id: get-surveys
        summary: 列出发给我的问卷
      - id: get-surveys-id
        summary: 查看问卷的题目和已交的答卷
      - id: put-surveys-id-response
        summary: 提交答卷
        errors: [owner_has_answered, survey_answered, survey_not_open, survey_with_motion]
      - id: put-surveys-id-draft
        summary: 暂存答案，内容为空则删除
        errors: [draft_stays_on_phone, survey_not_open]
      - id: get-surveys-id-draft
        summary: 读取暂存的答案
        errors: [draft_stays_on_phone]
  - name: 加装电梯
    description: 从征询意向到签署协议
    operations:
      - id: post-units-unit_id-lift-campaigns
        summary: 在本单元发起加装电梯征询
        errors: [owners_only]
      - id: put-units-unit_id-lift-intents-property_id
        summary: 登记我家的意向（不具约束力）
        errors: [not_your_home, owner_has_answered, owners_only, plan_outdated, agreement_signed, money_came_in]
      - id: get-units-unit_id-lift-intents
        summary: 查看邻居意向的汇总（满五户后）
      - id: post-units-unit_id-lift-trial
        summary: 试算各层的分摊（不保存；牵头人可交给社区）
        errors: [floor_unknown, lift_plan_exists, no_preset, not_your_home, organiser_only, owners_only, preset_unfit,
          subsidy_above_cost]
      - id: get-units-unit_id-organiser
        summary: 查看本单元的牵头人；牵头人另得各户进度
        errors: [not_your_home, owners_only]
      - id: put-units-unit_id-organiser
        summary: 报名牵头，或者不再牵头
        errors: [not_your_home, organiser_taken, owners_only]
      - id: get-lift-plans-id
        summary: 查看电梯方案和各户分摊
      - id: get-lift-plans-id-my-share
        summary: 查看我家在各方案下的分摊及算法
        errors: [not_your_home]
      - id: get-lift-plans-id-agreement
        summary: 读取分摊协议的文字
        errors: [owners_only]
      - id: get-lift-plans-id-agreement-pdf
        summary: 下载分摊协议；牵头人可下载空白签字表
        errors: [organiser_only, owners_only]
      - id: put-lift-plans-id-agreement-property_id
        summary: 签署当前版本的分摊协议
        errors: [agreement_formed, agreement_outdated, home_not_joined, lift_suspended, motion_not_passed, not_your_home,
          other_variant_in_force, owners_only, plan_withdrawn, writing_required]
      - id: put-lift-plans-id-consent-property_id
        summary: 同意占用我家的专有部分
        errors: [not_occupied, not_your_home, other_variant_in_force]
      - id: put-lift-plans-id-compensation-property_id
        summary: 答复是否接受给我家的补偿
        errors: [compensation_changed, compensation_closed, motion_not_passed, not_compensated, not_your_home,
          other_variant_in_force, owners_only, plan_withdrawn, writing_required]
      - id: get-lift-plans-id-drawings-file_id
        summary: 查看电梯方案的图纸
  - name: 公告和会议
    description: 阅读、提异议、签到
    operations:
      - id: get-notices
        summary: 列出与我家有关的公告
      - id: get-notices-id
        summary: 查看公告和我提过的意见
      - id: get-notices-id-files-file_id
        summary: 下载公告的附件
        errors: [file_withheld, notice_not_published]
      - id: post-notices-id-read
        summary: 记录本户已读
      - id: post-notices-id-confirm
        summary: 确认本户已知晓
      - id: post-notices-id-suggestions
        summary: 对草案、图纸或方案提建议
        errors: [publicity_over]
      - id: post-notices-id-objections
        summary: 对公示内容提异议
        errors: [not_publicity, objection_by_owner, publicity_over]
      - id: delete-objections-id
        summary: 撤回我的异议
        errors: [objection_step]
      - id: get-meetings
        summary: 列出与我家有关的会议
      - id: get-meetings-id
        summary: 查看会议和我的签到情况
      - id: post-meetings-sign-in
        summary: 扫会场的码签到
        errors: [meeting_cancelled, not_invited, sign_in_closed, sign_in_code_wrong]
  - name: 了解改造
    description: 方案、施工和长效管理
    operations:
      - id: get-estates-id-schemes
        summary: 列出已公布的改造方案
      - id: get-schemes-id
        summary: 查看改造方案
      - id: get-schemes-id-scheme-pdf
        summary: 下载改造方案
      - id: get-schemes-id-files-file_id
        summary: 下载方案的图纸
      - id: get-schemes-id-versions-n-diff
        summary: 比较方案的两个版本
      - id: get-schemes-id-suggestions
        summary: 查看对方案的建议和采纳情况
      - id: get-estates-id-works
        summary: 查看改造进度和近期施工安排
      - id: get-estates-id-works-files-file_id
        summary: 下载施工照片
      - id: get-estates-id-management
        summary: 查看业委会和物业管理方
      - id: get-outside-records-id
        summary: 查看线下登记
  - name: 委托投票
    description: 请他人代投
    operations:
      - id: post-me-grants
        summary: 委托另一位已核实身份的人投票
        errors: [grant_period]
      - id: get-grants-token
        summary: 接受之前查看委托的内容
        errors: [grant_ended]
      - id: post-grants-token-accept
        summary: 接受委托
        errors: [agent_barred, agent_not_verified, grant_ended, grant_for_other, own_grant, phone_code_invalid,
          too_many_principals]
      - id: get-me-grants
        summary: 列出我发出和接受的委托
      - id: delete-me-grants-id
        summary: 撤销尚未使用的委托
        errors: [grant_used]
  - name: 核对名册和选票
    description: 名册有误、共有人有分歧、纸票与手机票不一致
    operations:
      - id: get-me-roll-checks
        summary: 查看核对中的名册如何登记我家
      - id: post-motions-id-roll-reports
        summary: 报告名册中我家的错误
      - id: post-motions-id-ballots-voter_id-dispute
        summary: 作为共有人对现有的票提异议
        errors: [nothing_to_dispute, own_ballot]
      - id: delete-motions-id-ballots-voter_id-dispute
        summary: 撤回我对选票的异议
        errors: [dispute_ended]
      - id: post-motions-id-ballots-voter_id-conflict
        summary: 确认以纸质票还是手机票为准
        errors: [no_conflict]
  - name: 不是我签的
    description: 查看并否认工作人员代录的票和签字
    operations:
      - id: get-me-entries
        summary: 列出工作人员以我家名义录入的记录
      - id: post-me-entries-entry_id-denial
        summary: 否认一项代录的记录
        errors: [denial_decided, not_owner_then, nothing_to_deny]
      - id: put-me-entries-entry_id-seen
        summary: 把一项代录的记录从首页收起，之后仍可否认
      - id: get-me-entries-entry_id-scans-file_id
        summary: 查看代录记录的扫描件
  - name: 监票
    description: 仅限监票人
    operations:
      - id: get-motions-id-papers
        summary: 列出待复核的纸质票
      - id: get-motions-id-papers-voter_id-scans-file_id
        summary: 查看纸质票的扫描件
      - id: post-motions-id-confirmations
        summary: 确认录入无误
      - id: put-motions-id-papers-voter_id-reading
        summary: 记录票面与录入不一致
  - name: 上传和打开文件
    description: 照片、录音和文档
    operations:
      - id: post-files
        summary: 上传文件，供其他接口引用
        errors: [file_empty, file_too_large, file_type_unsupported, pdf_active, picture_too_large, storage_low,
          upload_quota]
      - id: post-file-links
        summary: 换取五分钟内免令牌的文件链接
      - id: get-me-files-file_id
        summary: 下载我上传的文件
  - name: 管理个人信息
    description: 查阅、更正、退订和注销
    operations:
      - id: get-me-data
        summary: 导出系统保存的我的全部信息
      - id: post-me-corrections
        summary: 申请更正我家的信息
      - id: get-me-sms
        summary: 查看是否接收短信
      - id: put-me-sms
        summary: 退订或恢复短信
      - id: delete-me
        summary: 注销账号，已投的票仍然有效
  - name: 扫码查看
    description: 无需登录
    operations:
      - id: get-public-codes-scene
        summary: 查询扫到的码指向什么
      - id: get-public-motions-id
        summary: 查看表决事项和参加方式
      - id: get-public-assemblies-id
        summary: 查看业主大会的议题和参加方式
      - id: get-public-notices-id
        summary: 查看已发布的公告
        errors: [notice_not_published]
      - id: get-public-surveys-id-results
        summary: 查看已公开的问卷统计
      - id: get-public-site
        summary: 查看主办单位、备案号和参加方式
  - name: 安装、自检和微信回调
    description: 自己开发的小程序一般不必调用
    operations:
      - id: get-public-setup
        summary: 查询服务器是否等待初始设置
      - id: post-public-setup-check
        summary: 校验初始设置，不保存
        errors: [backup_folder_unwritable, password_too_weak, setting_fixed, setup_code_invalid, setup_done,
          wechat_check_failed]
      - id: post-public-setup
        summary: 完成初始设置（仅一次）
        errors: [backup_folder_unwritable, password_too_weak, setting_fixed, setup_code_invalid, setup_done,
          wechat_check_failed]
      - id: get-phone-check-picture
        summary: 获取手机自检用的图片
      - id: get-phone-check-sample-pdf
        summary: 获取手机自检用的文档
      - id: post-public-phone-checks
        summary: 上报手机自检结果
        errors: [check_code_invalid, phone_code_invalid, phone_reports_limited]
      - id: post-public-script-errors
        summary: 上报脚本错误
        errors: [phone_reports_limited]
      - id: get-public-wechat-push
        summary: 供微信验证服务器地址
        errors: [push_forged]
      - id: post-public-wechat-push
        summary: 接收微信的加密推送
        errors: [push_forged, push_unreadable]
      - id: get-public-media-token
        summary: 供微信读取待审核的图片
