-- compatible
-- A resident's copy of her data (我的资料) finds its rows by her account, her homes or her entries as an owner.
CREATE INDEX ballots_resident ON ballots (resident_id);
CREATE INDEX representations_resident ON representations (resident_id);
CREATE INDEX sms_refusals_resident ON sms_refusals (resident_id);
CREATE INDEX doubts_resident ON doubts (resident_id);
CREATE INDEX disputes_resident ON disputes (resident_id);
CREATE INDEX roll_reports_resident ON roll_reports (resident_id);
CREATE INDEX meeting_attendees_resident ON meeting_attendees (resident_id);
CREATE INDEX lift_campaigns_resident ON lift_campaigns (resident_id);
CREATE INDEX seller_accounts_resident ON seller_accounts (resident_id);
CREATE INDEX top_ups_resident ON top_ups (resident_id);
CREATE INDEX evidence_requests_resident ON evidence_requests (resident_id);
CREATE INDEX survey_participants_party ON survey_participants (party_id);
CREATE INDEX notice_reads_property ON notice_reads (property_id);
CREATE INDEX lift_signatures_property ON lift_signatures (property_id);
CREATE INDEX lift_hearings_property ON lift_hearings (property_id);
CREATE INDEX body_members_owner ON body_members (owner_id);
-- A search for a transfer's payer reads the pledges of the estate that it names.
CREATE INDEX pledges_estate ON pledges (estate_id, collection_id);
