using System.Text;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

public class SchemaCommandTests
{
    private static readonly JsonObject Schema = (JsonObject)JsonNode.Parse(
        XmlDocs.CreateSchema(BuiltInComponents.Catalog))!;

    public static TheoryData<string> Templates => [.. ExampleCampaigns.Names];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Templates))]
    public void Every_example_satisfies_the_schema(string template) =>
        Assert.Empty(Faults(ExampleCampaigns.Read(template)));

    [Fact]
    public void The_small_campaign_satisfies_the_schema() => Assert.Empty(Faults(File.ReadAllBytes(SmallRun.File)));

    [Theory]
    [InlineData("B06-paths-range", "paths")]
    [InlineData("B09-unknown-key", "volatilty")]
    [InlineData("B11-bool-format", "enabled")]
    [InlineData("B18-unit", "rollup")]
    [InlineData("B23-version", "version")]
    [InlineData("B23-no-version", "version")]
    public void The_schema_rejects_structural_errors(string name, string key)
    {
        var errors = Faults(File.ReadAllBytes(Repository.Path("tests", "corpus", "bad", name + ".yaml")));
        Assert.Contains(errors, f => f.Contains(key, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("include: [markets.yaml]", ", instances: {eth: {spot: 1 USD}}", 0)]
    [InlineData("include: markets.yaml", "", 0)]
    [InlineData("", ", instances: {eth: {spot: 1 USD}}", 1)]
    [InlineData("", "", 1)]
    public void Only_a_campaign_that_includes_files_may_omit_instances_and_kinds(
        string include, string instances, int errors)
    {
        var text = $"version: 1\ncampaign: a\npaths: 8\n{include}\nscenario: {{horizon: 1d, tick: 1h{instances}}}";

        Assert.Equal(errors, Faults(Encoding.UTF8.GetBytes(text)).Count);
    }

    [Fact]
    public void A_campaign_with_groups_satisfies_the_schema()
    {
        var text = File.ReadAllText(Repository.Path("tests", "cases", "groups.yaml")) + """
            sweep: {lend-*.supplyCap: [1x, 2x]}
            current: {lend-*.supplyCap: 1x}
            costs: {caps: 1 % * lend-*.supplyCap + loss}
            limits: [lend-*.badDebt.p99 < 1M USD]
            store: [pool-*.volume, eth.*]
            """;

        Assert.Empty(Faults(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void Choices_units_and_slots_come_from_the_catalog()
    {
        var oracle = (JsonObject)Schema["definitions"]!["kind:twap-oracle"]!;
        var withoutVenue = "{version: 1, campaign: a, paths: 8, scenario: {horizon: 1d, instances: "u8
            + "{twap: {kind: twap-oracle}}}}"u8;
        Assert.Contains("venue", Assert.Single(Faults(withoutVenue.ToArray())), StringComparison.Ordinal);
        var window = (string)oracle["properties"]!["window"]!["pattern"]!;
        Assert.Matches(window, "30m");
        Assert.Matches(window, "1.5 h");
        Assert.DoesNotMatch(window, "30");
        Assert.DoesNotMatch(window, "30 USD");
        var shapes = Schema["definitions"]!["shock:price-path"]!["properties"]!["shape"]!["enum"]!.AsArray();
        Assert.Contains("black-thursday-2020", shapes.Select(s => (string?)s));
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public async Task The_schema_in_the_examples_folder_is_up_to_date()
    {
        var committed = await File.ReadAllTextAsync(Repository.Path("examples", "scenariogrid.schema.json"));
        var generated = (await ConsoleRun.RunAsync("schema")).Expect(ExitCode.Ok).Out;
        Assert.True(committed.ReplaceLineEndings() == generated.ReplaceLineEndings(),
            "regenerate it with: scenariogrid schema > examples/scenariogrid.schema.json");
        Assert.Equal(committed, SchemaFile.Get(BuiltInComponents.Catalog));
    }

    private static IReadOnlyList<string> Faults(byte[] yaml) =>
        MiniSchema.Validate(Schema, Json(SpecReader.Read("f", yaml, new DiagnosticBag())!));

    /// <summary>
    /// Converts YAML to JSON as an editor does. Unquoted numbers and booleans keep their type; all other scalars are
    /// strings.
    /// </summary>
    private static JsonNode? Json(SpecNode node) => node switch
    {
        SpecMap map => new JsonObject(map.Entries.Select(e => KeyValuePair.Create(e.Key, Json(e.Value)))),
        SpecList list => new JsonArray([.. list.Items.Select(Json)]),
        SpecScalar { IsPlain: true, Text: "true" or "false" } flag => JsonValue.Create(flag.Text == "true"),
        SpecScalar { IsPlain: true } number
            when NumberText.ParseReal("", number.Text) is { Error: null, Value: var value } => JsonValue.Create(value),
        _ => JsonValue.Create(((SpecScalar)node).Text),
    };
}
