using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Yaml;

[Trait("Run", "Nightly")]
public class SpecReaderTests
{
    [Fact]
    public void Maps_lists_and_scalars_are_parsed_into_a_tree()
    {
        var (root, problems) = TestYaml.Read("""
            # a comment
            version: 1
            scenario:
              pool: {kind: constant-product-venue, fee: "30 bps"}
              venues: [pool, 'it''s']
              shocks:
              - {at: 1d}
              -
            notes: |
              two
              lines
            """);

        Assert.Equal("", problems);
        Assert.Equal(
            "{version: '1', scenario: {pool: {kind: 'constant-product-venue', fee: '30 bps'}, "
            + "venues: ['pool', 'it's'], shocks: [{at: '1d'}, '']}, notes: 'two\nlines'}",
            TestYaml.Show(root));
    }

    [Fact]
    public void Every_node_has_a_location_and_a_path()
    {
        var (root, _) = TestYaml.Read("a:\n  b: [x, {c: y}]\n  d: \"q\"\ne: [k: v]\n");

        Assert.Equal(
            [
                "1:1 '' a map", "2:3 'a' a map", "2:6 'a.b' a list", "2:7 'a.b[0]' a value", "2:10 'a.b[1]' a map",
                "2:14 'a.b[1].c' a value", "3:6 'a.d' a value", "4:4 'e' a list", "4:5 'e[0]' a map",
                "4:8 'e[0].k' a value",
            ],
            TestYaml.All(root).Select(n => $"{n.Line}:{n.Column} '{n.Path}' {n.Shape}"));
        var map = Assert.IsType<SpecMap>(root);
        Assert.True(map.TryGetEntry("e", out var entry));
        Assert.Equal((4, 1, "f"), (entry.Line, entry.Column, entry.Value.File));
        Assert.True(map.TryGet("a", out _));
        Assert.False(map.TryGet("A", out _));
    }

    [Theory]
    [InlineData("a: 40M USD", 4, 8, true)]
    [InlineData("a: '40M USD'", 4, 9, false)]
    [InlineData("a: \"40M USD\"", 4, 9, false)]
    [InlineData("a: \"4\\u0030M USD\"", 4, 4, false)]
    [InlineData("a: 40M\n  USD", 4, 4, true)]
    public void The_column_of_a_character_is_exact_unless_the_scalar_has_escapes_or_line_breaks(
        string text, int offset, int column, bool isPlain)
    {
        var scalar = Assert.IsType<SpecScalar>(TestYaml.All(TestYaml.Read(text).Root).Last());
        Assert.Equal("40M USD", scalar.Text);
        Assert.Equal((column, isPlain), (scalar.ColumnOf(offset), scalar.IsPlain));
    }

    [Theory]
    [InlineData("a: &x [1]", "f:1:4: YAML_ALIAS: anchors and aliases are not accepted")]
    [InlineData("a: *x", "f:1:4: YAML_ALIAS: anchors and aliases are not accepted")]
    [InlineData("*x", "f:1:1: YAML_ALIAS: anchors and aliases are not accepted")]
    [InlineData("*x : 1", "f:1:1: YAML_ALIAS: anchors and aliases are not accepted")]
    [InlineData("a: 1\n&x b: &y 2\nc: *x", "f:2:1: YAML_ALIAS: anchors and aliases are not accepted")]
    [InlineData("a: 1\n---\nb: 2", "f:2:1: YAML_DOCUMENTS: only one document per file is accepted")]
    [InlineData("%YAML 1.2\n---\na: 1", "f:1:1: YAML_DIRECTIVE: directives are not accepted")]
    [InlineData("a: !!str 1\nb: ! 2", "f:1:4: YAML_TAG: tags are not accepted\nf:2:4: YAML_TAG: tags are not accepted")]
    [InlineData("!t a: 1", "f:1:1: YAML_TAG: tags are not accepted")]
    [InlineData("a: {<<: {b: 1}}", "f:1:5: YAML_MERGE: merge keys are not accepted")]
    [InlineData("? [a]\n: 1", "f:1:3: YAML_KEY: a key must be a plain name")]
    [InlineData(": 1", "f:1:1: YAML_KEY: a key must be a plain name")]
    [InlineData("a: 1\nb: 2\na: 3", "f:3:1: DUPLICATE_KEY: 'a' is already set at line 1")]
    [InlineData("a: 1\n'a': 3", "f:2:1: DUPLICATE_KEY: 'a' is already set at line 1")]
    [InlineData("{x: {a: 1, b: 2, b: 3}}", "f:1:18: DUPLICATE_KEY: 'b' is already set at line 1")]
    [InlineData("\"a\\tb\": 1", "f:1:1: ID_CHARS: 'a\\u0009b' contains the control character U+0009")]
    [InlineData("a: \"x\\0\"", "f:1:4: CONTROL_CHAR: character U+0000 is not allowed")]
    [InlineData("a: 1\n\u0085b: 2", "f:2:1: CONTROL_CHAR: character U+0085 is not allowed")]
    [InlineData("a: x\u001b[2J", "f:1:5: CONTROL_CHAR: character U+001B is not allowed")]
    [InlineData("a: x\u2028b: y", "f:1:5: CONTROL_CHAR: character U+2028 is not allowed")]
    [InlineData("", "f:1:1: EMPTY: the file contains no campaign")]
    [InlineData("# only\n\n# comments", "f:1:1: EMPTY: the file contains no campaign")]
    [InlineData("...\n", "f:1:1: EMPTY: the file contains no campaign")]
    [InlineData("---\n", "f:1:1: EMPTY: the file contains no campaign")]
    [InlineData("\t\n", "f:1:1: EMPTY: the file contains no campaign")]
    [InlineData("a:\n\tb: 1\n \tc: 2",
        "f:2:1: YAML: tab used for indentation; use spaces\nf:3:2: YAML: tab used for indentation; use spaces")]
    public void Unsupported_YAML_is_reported_with_its_location(string text, string expected) =>
        Assert.Equal(expected, TestYaml.Read(text).Problems);

    [Theory]
    [InlineData("\ta: 1", "1:1")]
    [InlineData("a:\n  b: 1\n\tc: 2", "3:1")]
    [InlineData("a:\n  - b\n   \t- c", "3:4")]
    [InlineData("a: [b,\n\tc]", "2:1")]
    [InlineData("a: |\n  b\n\tc: 1", "3:1")]
    public void A_tab_in_indentation_is_reported(string text, string location) =>
        Assert.Equal((null, $"f:{location}: YAML: tab used for indentation; use spaces"), TestYaml.Read(text));

    [Fact]
    public void An_unclosed_quote_is_reported_instead_of_a_tab_within_it() =>
        Assert.StartsWith("f:1:4: YAML: ", TestYaml.Read("a: \"x\n\ty\n").Problems, StringComparison.Ordinal);

    [Theory]
    [InlineData("a: |\n  b\n  \tc\nd: 1")]
    [InlineData("a: |\n  b\n  \tc")]
    [InlineData("a: 'b\n \tc'")]
    [InlineData("\t# comment\na: b\tc")]
    public void A_tab_in_a_scalar_or_before_a_comment_is_accepted(string text) =>
        Assert.Equal("", TestYaml.Read(text).Problems);

    [Theory]
    [InlineData("a: [1, 2\n")]
    [InlineData("a: 'x\n")]
    [InlineData("a: b: c\n")]
    [InlineData("a: @x\n")]
    [InlineData("a: {b: c, ,}\n")]
    [InlineData("a: \"\\ud800\"\n")]
    public void Malformed_YAML_gives_one_error_and_no_tree(string text)
    {
        var (root, problems) = TestYaml.Read(text);
        Assert.Null(root);
        Assert.Matches(@"^f:\d+:\d+: YAML: [^\n]+$", problems);
    }

    [Fact]
    public void All_errors_are_reported_in_one_pass()
    {
        var (root, problems) = TestYaml.Read("vol: 1\nvol: 2\ngas: !x 3\n\u00e9: 4\n<<: {}\nfee: 5\n");
        Assert.Equal(
            "f:2:1: DUPLICATE_KEY: 'vol' is already set at line 1\nf:3:6: YAML_TAG: tags are not accepted\n"
            + "f:5:1: YAML_MERGE: merge keys are not accepted",
            problems);
        Assert.Equal("{vol: '1', gas: '3', \u00e9: '4', fee: '5'}", TestYaml.Show(root));
    }

    [Fact]
    public void An_invalid_UTF8_byte_is_reported_with_its_location()
    {
        byte[] second = [.. "a: 1\r\nb: "u8, 0xff, .. "\n"u8];
        const string Message = $"ENCODING: the line {StrictText.Problem}";
        Assert.Equal($"f:2:4: {Message}", TestYaml.Read(second).Problems);
        Assert.Equal($"f:1:1: {Message}", TestYaml.Read([0xc0, 0x80]).Problems);
        Assert.Equal($"f:1:2: {Message}", TestYaml.Read([0x61, 0xed, 0xa0, 0x80]).Problems);
        Assert.Equal($"f:1:3: {Message}", TestYaml.Read([0x61, 0x61, 0xe2, 0x82]).Problems);
        Assert.Equal($"f:1:1: {Message}", TestYaml.Read(Encoding.Unicode.GetPreamble()).Problems);
    }

    [Theory]
    [InlineData("a: 1\ndescription: Aave: a crash\nb: 2", true)]
    [InlineData("a: 1\ndescription: The question is:\nb: 2", true)]
    [InlineData("a:\n  - name: Step 1: the crash", true)]
    [InlineData("a: 1\n  b: 2", false)]
    public void A_colon_in_an_unquoted_value_is_named_as_the_cause(string text, bool isCause)
    {
        var problems = TestYaml.Read(text).Problems;

        Assert.StartsWith(isCause ? "f:2:" : "f:", problems, StringComparison.Ordinal);
        Assert.Equal(isCause, problems.Contains("colon", StringComparison.Ordinal));
    }

    [Fact]
    public void Random_names_are_read_back_unchanged_as_keys_and_values()
    {
        var name = Gen.String[Gen.Char["aZ09 .-+_/:#,'\"\\{}[]&*!|>%@`?=<~\u20ae\u00e9"], 1, 8];
        var random = new PCG(stream: 1, seed: 116);
        for (var sample = 0; sample < 1000; sample++)
        {
            var text = name.Generate(random, null, out _);
            var quoted = YamlText.Quote(text);

            var (root, problems) = TestYaml.Read($"{quoted}: {{{quoted}: [{quoted}]}}");

            Assert.Equal("", problems);
            var outer = Assert.Single(((SpecMap)root!).Entries);
            var inner = Assert.Single(((SpecMap)outer.Value).Entries);
            var item = (SpecScalar)Assert.Single(((SpecList)inner.Value).Items);
            Assert.Equal([text, text, text], [outer.Key, inner.Key, item.Text]);
        }
    }

    [Fact]
    public void All_line_endings_and_a_byte_order_mark_are_accepted()
    {
        Assert.Equal(
            "{a: '1', b: '2'}", TestYaml.Show(TestYaml.Read([0xef, 0xbb, 0xbf, .. "a: 1\r\nb: 2\r\n"u8]).Root));
        Assert.Equal(2, ((SpecMap)TestYaml.Read("a: 1\rb: 2\r").Root!).Entries[1].Line);
    }

    [Fact]
    public void The_size_limit_is_exact()
    {
        var text = "a: 1\n#".PadRight(4 << 20, '#');
        Assert.Equal("", TestYaml.Read(text).Problems);
        Assert.StartsWith(
            "f:1:1: SPEC_SIZE: the file has 4194305 bytes; the maximum is 4194304;", TestYaml.Read(text + "#").Problems,
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_node_limit_is_exact()
    {
        static string List(int values) => $"[{string.Join(',', Enumerable.Repeat("1", values - 1))}]";
        Assert.Equal("", TestYaml.Read(List(320_000)).Problems);
        Assert.StartsWith(
            "f:1:640000: SPEC_NODES: more than 320000 values;", TestYaml.Read(List(320_001)).Problems,
            StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void The_largest_allowed_files_are_parsed_in_bounded_time_and_memory()
    {
        string[] units =
        [
            "[", "[\n", "{a: ", "[],", "- ", "-\n", "? ", ": ", "a: 1\n", "? a\n", "1,", "a", "a ", "a\n", "\n",
            " ", "#\n", "'", "''", "\"", "\\", "'a',", "&a ", "- &a b\n", "*a,", "- !a b\n", "!", "%x y\n", "---\n",
            "...\n", "\t", "\ta\n", "- |\n a\n", ">\n", "\u00e9: 1\n", "\r", "]", "}", ",", "[a]: b\n",
        ];
        string[] heads = ["", "[", "{", "a: ", "a: |\n", "a: \"", "a: '", "%TAG ! x\n---\n", "- - ["];
        TestYaml.Read("a: [1, {b: 'c'}]");
        foreach (var (head, unit) in heads.SelectMany(head => units.Select(unit => (head, unit))))
        {
            var count = (SpecText.MaxBytes - head.Length) / Encoding.UTF8.GetByteCount(unit);
            var bytes = Encoding.UTF8.GetBytes(head + string.Concat(Enumerable.Repeat(unit, count)));
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            var milliseconds = WorkClock.Measure(() =>
            {
                var (root, problems) = TestYaml.Read(bytes);
                Assert.True(root is not null || problems.Length > 0, $"no result for '{head}' + many '{unit}'");
            }).TotalMilliseconds;
            allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
            Assert.True(
                milliseconds < 10_000 && allocated < 500_000_000,
                $"'{head}' + many '{unit}' took {milliseconds} ms and {allocated} bytes");
        }
    }
}
