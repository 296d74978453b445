package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// Column identifies a database column that holds encrypted values.
type Column struct {
	table string
	keys  []string // the columns that identify a row
	name  string
	Field vault.Field
}

// Columns lists every database column that holds encrypted values.
var Columns = append([]Column{
	{"signing_keys", []string{"name"}, "private_key", "signing_key.private"},
	{"settings", []string{"name"}, "content", "setting.value"},
	{"record_corrections", []string{"id"}, "content", "record_correction.content"},
	{"endings", []string{"id"}, "content", "ending.content"},
	{"staff", []string{"id"}, "name", "staff.name"},
	{"staff", []string{"id"}, "totp_secret", "staff.totp"},
	{"staff", []string{"id"}, "totp_offered", "staff.totp"},
	{"residents", []string{"id"}, "phone", "resident.phone"},
	{"bindings", []string{"id"}, "name", "binding.name"},
	{"bindings", []string{"id"}, "phone", "binding.phone"},
	{"bindings", []string{"id"}, "contact_phone", "binding.phone"},
	{"waiting_answers", []string{"id"}, "content", "waiting_answer.content"},
	{"waiting_answers", []string{"id"}, "name", "binding.name"},
	{"waiting_answers", []string{"id"}, "phone", "binding.phone"},
	{"owners", []string{"id"}, "name", "owner.name"},
	{"owners", []string{"id"}, "document", "owner.document"},
	{"owners", []string{"id"}, "phone", "owner.phone"},
	{"owners", []string{"id"}, "address", "owner.address"},
	{"evidence_requests", []string{"id"}, "reason", "evidence_request.reason"},
	{"former_owners", []string{"owner_id", "resident_id"}, "name", "owner.name"},
	{"properties", []string{"id"}, "certificate", "property.certificate"},
	{"properties", []string{"id"}, "note", "property.note"},
	{"properties", []string{"id"}, "spare_phones", "property.spare_phones"},
	{"property_changes", []string{"id"}, "before_state", "property.state"},
	{"property_changes", []string{"id"}, "after_state", "property.state"},
	{"roster_dry_runs", []string{"id"}, "options", "roster.options"},
	{"representations", []string{"id"}, "name", "representation.name"},
	{"representations", []string{"id"}, "phone", "representation.phone"},
	{"representations", []string{"id"}, "words", "representation.words"},
	{"barred_agents", []string{"id"}, "name", "barred_agent.name"},
	{"barred_agents", []string{"id"}, "phone", "barred_agent.phone"},
	{"ballots", []string{"motion_id", "voter_id", "version"}, "comment", "ballot.comment"},
	{"ballots", []string{"motion_id", "voter_id", "version"}, "proxy", "ballot.proxy"},
	{"ballots", []string{"motion_id", "voter_id", "version"}, "witnesses", "ballot.witnesses"},
	{"motion_lots", []string{"motion_id"}, "witnesses", "motion_lot.witnesses"},
	{"voided_ballots", []string{"id"}, "versions", "voided_ballot.versions"},
	{"doubts", []string{"id"}, "name", "doubt.name"},
	{"doubts", []string{"id"}, "words", "doubt.words"},
	{"doubts", []string{"id"}, "answer", "doubt.answer"},
	{"disputes", []string{"id"}, "reason", "dispute.reason"},
	{"disputes", []string{"id"}, "words", "dispute.words"},
	{"grants", []string{"id"}, "principal_name", "grant.name"},
	{"grants", []string{"id"}, "agent_name", "grant.name"},
	{"paper_receipts", []string{"id"}, "collectors", "paper_receipt.collectors"},
	{"roll_reports", []string{"id"}, "words", "roll_report.words"},
	{"objections", []string{"id"}, "words", "objection.words"},
	{"objections", []string{"id"}, "name", "objection.name"},
	{"objections", []string{"id"}, "phone", "objection.phone"},
	{"objection_steps", []string{"id"}, "words", "objection_step.words"},
	{"suggestions", []string{"id"}, "words", "suggestion.words"},
	{"safety_checks", []string{"id"}, "words", "safety_check.words"},
	{"meeting_attendees", []string{"id"}, "name", "attendee.name"},
	{"data_requests", []string{"id"}, "words", "data_request.words"},
	{"complaints", []string{"id"}, "words", "complaint.words"},
	{"complaints", []string{"id"}, "place", "complaint.place"},
	{"complaints", []string{"id"}, "contact_name", "complaint.contact_name"},
	{"complaints", []string{"id"}, "contact_phone", "complaint.contact_phone"},
	{"complaints", []string{"id"}, "rating_words", "complaint.rating_words"},
	{"complaints", []string{"id"}, "summary", "complaint.summary"},
	{"complaints", []string{"id"}, "outward_text", "complaint.outward_text"},
	{"complaints", []string{"id"}, "outward_place", "complaint.outward_place"},
	{"complaint_joins", []string{"complaint_id", "resident_id"}, "rating_words", "complaint.rating_words"},
	{"survey_responses", []string{"id"}, "sealed", "survey_response.sealed"},
	{"replaced_responses", []string{"id"}, "sealed", "survey_response.sealed"},
	{"survey_forms", []string{"id"}, "sealed", "survey_response.sealed"},
	{"figure_changes", []string{"kind", "subject_id", "id"}, "delta", "figure_change.delta"},
	{"begun_responses", []string{"id"}, "content", "survey_draft.content"},
	{"survey_answers", []string{"id"}, "content", "survey_answer.content"},
	{"survey_papers", []string{"id"}, "content", "survey_answer.content"},
	{"survey_tallies", []string{"id"}, "state", "survey_tally.state"},
	{"mediations", []string{"id"}, "present", "mediation.present"},
	{"mediations", []string{"id"}, "facts", "mediation.facts"},
	{"mediations", []string{"id"}, "agreement", "mediation.agreement"},
	{"mediations", []string{"id"}, "follow_up", "mediation.follow_up"},
	{"departments", []string{"code", "valid_from"}, "contact_name", "department.contact_name"},
	{"departments", []string{"code", "valid_from"}, "contact_phone", "department.contact_phone"},
	{"complaint_steps", []string{"id"}, "words", "complaint_step.words"},
	{"complaint_steps", []string{"id"}, "outward_text", "complaint_step.outward_text"},
	{"assessment_objections", []string{"id"}, "words", "assessment_objection.words"},
	{"assessment_objections", []string{"id"}, "answer", "assessment_objection.answer"},
	{"supervision_visits", []string{"id"}, "findings", "supervision_visit.findings"},
	{"supervision_visits", []string{"id"}, "done_words", "supervision_visit.done_words"},
	{"joint_meetings", []string{"id"}, "present", "joint_meeting.present"},
	{"joint_meetings", []string{"id"}, "minutes", "joint_meeting.minutes"},
	{"joint_decisions", []string{"id"}, "words", "joint_decision.words"},
	{"joint_decisions", []string{"id"}, "done_words", "joint_decision.done_words"},
	{"scrutineers", []string{"motion_id", "resident_id"}, "name", "scrutineer.name"},
	{"phone_calls", []string{"id"}, "phone", "phone_call.phone"},
	{"deliveries", []string{"id"}, "tracking_number", "delivery.tracking_number"},
	{"deliveries", []string{"id"}, "withdrawn_reason", "delivery.withdrawn_reason"},
	{"door_visits", []string{"id"}, "note", "door_visit.note"},
	{"lift_hearings", []string{"id"}, "words", "lift_hearing.words"},
	{"body_members", []string{"id"}, "name", "body_member.name"},
	{"foundings", []string{"id"}, "preparers", "founding.preparers"},
	{"foundings", []string{"id"}, "minutes", "founding.minutes"},
	{"pledges", []string{"id"}, "name", "pledge.name"},
	{"pledges", []string{"id"}, "note", "pledge.note"},
	{"vouchers", []string{"id"}, "payee", "voucher.payee"},
	{"collection_homes", []string{"id"}, "reason", "collection_home.reason"},
	{"sms_messages", []string{"id"}, "number", "sms_message.number"},
	{"jobs", []string{"id"}, "params", "job.params"},
	{"projects", []string{"id"}, "responsible_person", "project.person"},
	{"resident_reviews", []string{"project_id"}, "names", "resident_review.names"},
	{"resident_reviews", []string{"project_id"}, "opinion", "resident_review.opinion"},
	{"bank_movements", []string{"id"}, "payer", "bank_movement.payer"},
	{"bank_movements", []string{"id"}, "words", "bank_movement.words"},
	auditReasons,
}, formerlyPlain...)

const fileContent vault.Field = "file.content"

// Reencrypted is the result of Reencrypt.
type Reencrypted struct {
	Count        int      // the values and uploads that were re-encrypted
	DamagedTexts []string // the values that no key decrypts, each as table.column[row]
	DamagedFiles []string // the ids of the uploads that no key decrypts
	MissingFiles []string // the ids of the uploads that are not in the storage
}

// CountSkipped returns the number of values and uploads that were left as they are.
func (r Reencrypted) CountSkipped() int {
	return len(r.DamagedTexts) + len(r.DamagedFiles) + len(r.MissingFiles)
}

// Reencrypt re-encrypts with the current key the values and uploads that are encrypted with an earlier key. It skips
// and lists those that are missing or cannot be decrypted. It works in batches while the server keeps running. A value
// that the server changes in the meantime is not overwritten.
func Reencrypt(ctx context.Context, db *store.DB, folder files.Storage, keys *vault.Vault) (Reencrypted, error) {
	var done Reencrypted
	for _, c := range Columns {
		err := c.eachEncryptedValue(ctx, db, "1:"+keys.Current()+":%", func(found []encryptedValue) error {
			damaged, err := c.reencryptValues(ctx, db, keys, found)
			if err == nil {
				done.Count += len(found) - len(damaged)
				done.DamagedTexts = append(done.DamagedTexts, damaged...)
			}
			return err
		})
		if err != nil {
			return done, fmt.Errorf("seal %s.%s anew: %w", c.table, c.name, err)
		}
	}
	ids, err := listUploads(ctx, db)
	if err != nil {
		return done, err
	}
	for _, id := range ids {
		stored, plain, err := readUpload(ctx, folder, keys, id)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			done.MissingFiles = append(done.MissingFiles, id)
		case errors.Is(err, vault.ErrDamaged), errors.Is(err, vault.ErrUnknownKey):
			done.DamagedFiles = append(done.DamagedFiles, id)
		case err != nil:
			return done, err
		case vault.KeyNameOf(string(stored)) != keys.Current():
			if err := folder.Put(ctx, id, []byte(keys.Encrypt(fileContent, plain))); err != nil {
				return done, err
			}
			done.Count++
		}
	}
	return done, nil
}

const batch = 200

// eachEncryptedValue passes a column's encrypted values to the callback in batches, in key order. It skips values that
// match the given LIKE pattern.
func (c Column) eachEncryptedValue(ctx context.Context, db *store.DB, except string,
	work func([]encryptedValue) error) error {
	return c.eachText(ctx, db, "1:%", except, func(found []encryptedValue) error {
		if c.mayHoldPlainText() {
			found = slices.DeleteFunc(slices.Clone(found), func(s encryptedValue) bool { return !vault.IsEncrypted(s.text) })
		}
		return work(found)
	})
}

// eachText reads the column's stored values in batches, and calls work for each batch. It selects the values that match
// the SQL LIKE pattern like but not the pattern except.
func (c Column) eachText(ctx context.Context, db *store.DB, like, except string,
	work func([]encryptedValue) error) error {
	selected := fmt.Sprintf("SELECT %s, %s FROM %s WHERE %[2]s LIKE '%[4]s' AND %[2]s NOT LIKE ?",
		strings.Join(c.keys, ", "), c.name, c.table, like)
	ordered := " ORDER BY " + strings.Join(c.keys, ", ") + fmt.Sprintf(" LIMIT %d", batch)
	args := []any{except}
	for {
		found, err := c.readSealedTexts(db.Read(ctx), selected+ordered, args)
		if err != nil || len(found) == 0 {
			return err
		}
		if err := work(found); err != nil {
			return err
		}
		if len(args) == 1 {
			selected += " AND " + c.afterCondition()
		}
		last := found[len(found)-1].key
		args = append([]any{except, last[0]}, last...)
	}
}

// afterCondition returns the SQL condition for rows whose key follows a given key. The first key column is also
// compared on its own, because MySQL needs that to seek to the end of the previous page.
func (c Column) afterCondition() string {
	marks := strings.TrimSuffix(strings.Repeat("?, ", len(c.keys)), ", ")
	return fmt.Sprintf("%s >= ? AND (%s) > (%s)", c.keys[0], strings.Join(c.keys, ", "), marks)
}

type encryptedValue struct {
	key  []any
	text string
}

func (c Column) readSealedTexts(db *gorm.DB, query string, args []any) (found []encryptedValue, err error) {
	rows, err := db.Raw(query, args...).Rows()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		s := encryptedValue{key: make([]any, len(c.keys))}
		into := make([]any, 0, len(c.keys)+1)
		texts := make([]string, len(c.keys))
		for i := range c.keys {
			into = append(into, &texts[i])
		}
		if err := rows.Scan(append(into, &s.text)...); err != nil {
			return nil, err
		}
		for i, text := range texts {
			s.key[i] = text
		}
		found = append(found, s)
	}
	return found, rows.Err()
}

// describeValue names a value by its table, column and row.
func (c Column) describeValue(s encryptedValue) string {
	return fmt.Sprintf("%s.%s%v", c.table, c.name, s.key)
}

// reencryptValues stores the values encrypted with the current key, and returns the names of those that it cannot
// decrypt.
func (c Column) reencryptValues(ctx context.Context, db *store.DB, keys *vault.Vault,
	found []encryptedValue) (damaged []string, _ error) {
	update := fmt.Sprintf("UPDATE %s SET %s = ? WHERE %s = ? AND %[2]s = ?", c.table, c.name,
		strings.Join(c.keys, " = ? AND "))
	var updates [][]any
	for _, s := range found {
		plain, err := keys.Decrypt(c.Field, s.text)
		if err != nil {
			damaged = append(damaged, c.describeValue(s))
			continue
		}
		updates = append(updates, slices.Concat([]any{keys.Encrypt(c.Field, plain)}, s.key, []any{s.text}))
	}
	return damaged, store.Tx(ctx, db, func(tx *gorm.DB) error {
		for _, args := range updates {
			if err := tx.Exec(update, args...).Error; err != nil {
				return err
			}
		}
		return nil
	})
}

func listUploads(ctx context.Context, db *store.DB) (ids []string, _ error) {
	return store.All[string](db.Read(ctx), "files", "SELECT id FROM files ORDER BY id")
}
