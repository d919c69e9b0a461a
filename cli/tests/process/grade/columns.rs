//! Which row is the header, which columns hold the answers, and which rows are one student's.

use super::class::*;
use serde_json::json;

#[test]
fn a_teachers_link_never_counts() {
    let folder = folder_with("grade-feedback", PLAIN);
    for header in [
        "Name,Your link,Feedback - Your link",
        "Nimi,Vastauksesi,Palaute - Vastauksesi",
        "Nom complet,Texte en ligne,Feedback par commentaires",
        "Nombre completo,Texto en línea,Comentarios de retroalimentación",
        "Celý název,Online text,Komentář učitele",
        "Name,Answer,Link to the model answer",
    ] {
        folder.write("a.csv", with_links(&format!("{header}\nA a,$1,\nB b,,See $1")));
        let result = graded(&folder, "a.csv");
        assert_eq!(
            (&*totals(&result), &result["answer_columns"]),
            ("A a: 1, B b: 0", &json!([2])),
            "{header}"
        );
        assert!(result["answers"][1]["notes"][0].as_str().unwrap().starts_with("the link in column 3"));
    }
    folder.write("a.csv", with_links("Name,Online text,Feedback comments\nA,,$1"));
    assert_eq!(totals(&graded(&folder, "a.csv")), "A: 0");
}

#[test]
fn a_column_that_is_not_certain_must_be_given() {
    let folder = folder_with("grade-unclear", PLAIN);
    for (list, wanted) in [
        ("姓名,答案,评语\nA,$1,\nB,,$1", "A: 1, B: 0"),
        ("姓名,答案,评语\nA,,$1\nB,不会,$1", "A: 0, B: 0"),
        ("Name,Answer,Palaute\nA,,$1", "A: 0"),
        ("Name,Answer,Palaute\nA,$1,$2", "A: 1"),
        ("Name,Answer,Solution link\nA,$1,$2", "A: 1"),
        ("Name,Vastaus 1,Oikea vastaus 1\nA,$1,$2", "A: 1"),
        ("Name,Status,Feedback\nA,,$1", "A: 0"),
        ("Name,Homework,Solution link\nA,my run,$1\nB,,$1", "A: 0, B: 0"),
        ("Name,Grade,Solution link\nA,1,$1\nB,0,$1", "A: 0, B: 0"),
        ("Nimi,Arvosana,Palaute\nA,1,\nB,0,Katso $1", "A: 0, B: 0"),
        ("Name,Link,Corrected link\nA,$1,\nB,,$1", "A: 1, B: 0"),
        ("Name,Link,Second try: Link\nA,$1,\nB,,$1", "A: 1, B: 0"),
        ("A,$1,\nB,,$1", "A: 1, B: 0"),
        ("A,,$1\nB,,$1", "A: 0, B: 0"),
        ("A,$1\nB,none,$1", "A: 1, B none: 0"),
    ] {
        folder.write("a.csv", with_links(list));
        let refusal = folder.refusal("grade a.md a.csv");
        assert!(refusal.contains("column 3") && refusal.contains("--answer-column"), "{refusal}");
        assert_eq!(totals(&graded(&folder, "a.csv --answer-column 2")), wanted, "{list}");
    }
    folder.write("a.csv", with_links("Name,Eins,Zwei\nA,$1,$2"));
    assert_eq!(totals(&graded(&folder, "a.csv --answer-column zwei --answer-column 2")), "A: 3");
    assert!(folder.refusal("grade a.md a.csv --answer-column 4").starts_with("there is no column “4”"));
}

#[test]
fn each_task_can_have_its_own_column() {
    let folder = folder_with("grade-task-columns", PLAIN);
    for header in ["Name,Response 1,Response 2", "Jméno,Úkol 1,Úkol 2", "Name,depose,crash"] {
        folder.write("a.csv", with_links(&format!("{header}\nA,$1,$2\nB,,$2\nC,$1,")));
        assert_eq!(totals(&graded(&folder, "a.csv")), "A: 3, B: 2, C: 1", "{header}");
    }
}

#[test]
fn a_header_is_recognised_by_its_shape() {
    let folder = folder_with("grade-headers", PLAIN);
    for header in [
        "Marca temporal,Dirección de correo electrónico,Nombre y apellido,Matrícula,Enlace",
        "课程,分布式系统\n时间,邮箱,姓名,学号,链接",
        "الوقت,البريد,الاسم,الرقم,الرابط",
        "Время,Почта,Имя,Номер,Продолжите $2",
    ] {
        folder.write("a.csv", with_links(&format!("{header}\n1/05/2026 9:00:00,a@example.org,A a,1001,$1")));
        let result = graded(&folder, "a.csv");
        assert_eq!(totals(&result), "A a: 1", "{header}");
        assert_eq!(
            result["marks"][0]["student"],
            json!({ "name": "A a", "id": "1001", "email": "a@example.org" })
        );
    }
    folder.write("a.csv", with_links(",Ryhmä,Nimi,Linkki\n0,Aamu,A a,$1\n1,Aamu,B b,$2\n2,Aamu,C c,$2"));
    assert_eq!(totals(&graded(&folder, "a.csv --answer-column 4")), "A a: 1, B b: 2, C c: 2");
    folder.write("a.csv", with_links("A,1001,I was ill\nB,1002,$1"));
    assert_eq!(graded(&folder, "a.csv")["totals"]["answers"], 2);
}

#[test]
fn a_row_for_each_question_gives_one_result_for_each_student() {
    let folder = folder_with("grade-questions", PLAIN);
    for header in ["Username,Name,Question ID,Answer", "Tunnus,Nimi,Kysymys,Vastaus"] {
        let rows = "aa01,A a,Question ID 1,async\naa01,A a,Question ID 2,$1\naa02,A a,Question ID 1,sync\naa02,A a,Question ID 2,";
        folder.write("a.csv", with_links(&format!("{header}\n{rows}")));
        let result = graded(&folder, "a.csv --answer-column 4");
        assert_eq!(
            (&*totals(&result), &result["totals"]["answers"]),
            ("A a: 1, A a: 0", &json!(2)),
            "{header}"
        );
    }
}

#[test]
fn namesakes_have_their_own_totals() {
    let folder = folder_with("grade-namesakes", PLAIN);
    for (list, wanted) in [
        ("Họ,Tên,Link\nA a,B,$1\nA a,C,", "A a B: 1, A a C: 0"),
        ("Nome,Matricola,Link\nA,101,$1\nA,102,", "A: 1, A: 0"),
        ("Nome,Matricola,Link\nA,21-934-567,$1\nA,2021/0012,\nA,21-934-567,$2", "A: 3, A: 0"),
    ] {
        folder.write("a.csv", with_links(list));
        assert_eq!(totals(&graded(&folder, "a.csv")), wanted);
    }
    assert_eq!(graded(&folder, "a.csv")["marks"][0]["student"]["id"], "21-934-567");
}

#[test]
fn a_name_cannot_reverse_the_remarks_of_others() {
    let folder = folder_with("grade-direction", PLAIN);
    folder.write("a.csv", with_links("Name,Link\nA\u{202e},$1\nB,$1"));
    assert!(printed(&folder, "a.csv --csv").contains(",A (line 2),"));
}

#[test]
fn the_link_for_all_tasks_survives_wrapping_and_shows_a_cut() {
    let folder = folder_with("grade-one-link", PLAIN);
    let link = hand_in_link("1", &solutions(PLAIN, "1"));
    let rows: String =
        (1..link.len()).map(|at| format!("S {at},\"{}\n{}\"\n", &link[..at], &link[at..])).collect();
    folder.write("a.csv", format!("Name,Link\n{rows}"));
    let result = graded(&folder, "a.csv");
    assert_eq!([&result["totals"]["passed"], &result["totals"]["failed"]], [2 * (link.len() - 1), 0]);
    for end in [link.find("/crash").unwrap(), link.len() - 3] {
        folder.write("a.csv", format!("A,{}", &link[..end]));
        let result = graded(&folder, "a.csv");
        assert_eq!(totals(&result), "A: 1");
        assert_eq!(
            result["answers"][1]["problems"][0],
            "the link is cut short or damaged: it holds 1 of 2 answers"
        );
    }
}
