using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Loading;

public class SpecCorpusTests
{
    private static readonly string[] Units = ["USD", "%", "%/yr", "bps", "s", "m", "h", "d", "blocks"];

    /// <summary>
    /// The name prefixes of the files in tests/corpus/bad that the parser rejects. The others are valid YAML and fail
    /// during binding.
    /// </summary>
    private static readonly string[] RejectedByParser = ["B01", "B02", "B03", "B04", "B10", "B21", "B22", "B24"];

    public static TheoryData<string> Names => [.. Corpus.BadNames];

    public static TheoryData<string> TypedNames =>
        ["B06-paths-range", "B07-not-finite", "B08-number-format", "B11-bool-format", "B16-full-width-digits"];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_reader_gives_exactly_the_expected_lines(string name)
    {
        var problems = new DiagnosticBag();
        var root = SpecReader.Read(name + ".yaml", Corpus.Bytes(name), problems);
        var isRejected = RejectedByParser.Contains(name[..3]);

        Assert.Equal(isRejected ? Corpus.Expected(name) : [], problems.Sorted().Select(p => p.ToString()));
        Assert.True(isRejected || root is SpecMap, "the file should parse, because its error is found in binding");
    }

    [Fact]
    public void A_look_alike_character_in_the_name_of_an_instance_is_rejected_in_binding()
    {
        const string Name = "B16-id-chars";
        var problems = new DiagnosticBag();

        var source = CampaignSource.Open(Name + ".yaml", Corpus.Bytes(Name), BuiltInComponents.Catalog, problems);
        source?.Bind([], problems);

        Assert.Contains(Assert.Single(Corpus.Expected(Name)), problems.Sorted().Select(p => p.ToString()));
    }

    [Theory]
    [MemberData(nameof(TypedNames))]
    public void The_number_grammar_gives_exactly_the_expected_lines(string name)
    {
        var problems = new DiagnosticBag();
        var root = SpecReader.Read(name + ".yaml", Corpus.Bytes(name), problems);
        foreach (var scalar in TestYaml.All(root).OfType<SpecScalar>())
        {
            var key = scalar.Path[(scalar.Path.LastIndexOf('.') + 1)..];
            _ = key switch
            {
                "paths" => NumberText.ParseInteger(key, scalar.Text, 1, 10_000_000).TryGet(scalar, problems, out _),
                "enabled" => NumberText.ParseBoolean(scalar.Text).TryGet(scalar, problems, out _),
                "volatility" or "liquidationThreshold" or "spot" =>
                    QuantityText.Parse(key, scalar.Text, Units).TryGet(scalar, problems, out _),
                _ => true,
            };
        }

        // The binder, which knows the parameter, puts its name and unit before the grammar's message.
        var expected = Corpus.Expected(name)
            .Select(line => Regex.Replace(line, @"(?<=NUMBER_FORMAT: )\w+ needs [^;]+; ", ""));
        Assert.Equal(expected, problems.Sorted().Select(p => p.ToString()));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_expected_diagnostic_points_inside_its_file(string name)
    {
        var lines = File.ReadAllLines(Path.Combine(Corpus.BadFolder, name + ".yaml"));
        Assert.All(Corpus.Expected(name), expected =>
        {
            Assert.Matches(@"^[\w.-]+:\d+:\d+: [A-Z0-9_]+: \S.*$", expected);
            var location = expected.Split(':').Skip(1).Take(2).Select(int.Parse).ToArray();
            Assert.InRange(location[0], 1, Math.Max(1, lines.Length));
            Assert.InRange(location[1], 1, lines.Length == 0 ? 1 : lines[location[0] - 1].Length);
        });
    }
}
