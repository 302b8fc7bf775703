using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public sealed class IncludedFilesTests : IDisposable
{
    private const string Markets = """
        scenario:
          instances:
            eth: {kind: gbm-market, volatility: 80 %/yr}
            btc: {kind: gbm-market}
          correlations:
            - {between: [eth, btc], correlation: 0.8}
        """;

    private const string Pool = "pool: {kind: constant-product-venue, market: eth}";

    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;
    private readonly DiagnosticBag _problems = new();

    public IncludedFilesTests() => Write("markets.yaml", Markets);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Included_files_add_instances_parameters_and_correlations_to_a_self_contained_text()
    {
        Write("fees.yaml", "scenario: {instances: {pool: {fee: 5 bps}}}");

        var campaign = Bind("[markets.yaml, fees.yaml]", Pool, overrides: "btc.volatility=50 %/yr")!;

        Assert.Empty(campaign.Warnings);
        var stored = TestCampaigns.Parse(campaign.Text);
        Assert.Equal(0.8, GetValue(stored, "eth", "volatility"), 1e-12);
        Assert.Equal(0.5, GetValue(stored, "btc", "volatility"), 1e-12);
        Assert.Equal(0.0005, GetValue(stored, "pool", "fee"), 1e-12);
        Assert.Equal(0.8, Assert.Single(stored.Correlations).Value);
    }

    [Fact]
    public void The_campaigns_own_values_win_with_a_warning_unless_they_are_equal()
    {
        var campaign = Bind("markets.yaml", "eth: {kind: gbm-market, volatility: 90 %/yr}",
            correlations: "{between: [btc, eth], correlation: 0.5}")!;

        Assert.Equal(0.9, GetValue(campaign, "eth", "volatility"), 1e-12);
        Assert.Equal(0.5, Assert.Single(campaign.Correlations).Value);
        Assert.Equal(["INCLUDE_OVERRIDE", "INCLUDE_OVERRIDE"], campaign.Warnings.Select(warning => warning.Code));
    }

    [Theory]
    [InlineData("eth: {volatility: 70 %/yr}", "e*: {volatility: 90 %/yr}")]
    [InlineData("et*: {volatility: 70 %/yr}", "e*: {volatility: 90 %/yr}")]
    [InlineData("e*: {volatility: 70 %/yr}", "eth: {volatility: 90 %/yr}")]
    [InlineData("e*: {volatility: 90 %/yr}", "")]
    [InlineData("", "e*: {volatility: 90 %/yr}")]
    public void The_including_file_wins_whether_or_not_a_setting_is_shared(string included, string own)
    {
        Write("outer.yaml", $"include: markets.yaml\nscenario: {{instances: {{{included}}}}}");

        var campaign = Bind("other.yaml", own, overrides: "include=outer.yaml")!;

        Assert.Equal(0.9, GetValue(TestCampaigns.Parse(campaign.Text), "eth", "volatility"), 1e-12);
        Assert.Equal(["INCLUDE_OVERRIDE"], campaign.Warnings.Select(warning => warning.Code).Distinct());
    }

    [Theory]
    [InlineData("e*: {volatility: 90 %/yr}", "", "INCLUDE_CONFLICT")]
    [InlineData("", "e*: {kind: peg-market}", "INCLUDE_KIND")]
    public void A_shared_setting_replaces_neither_a_kind_nor_an_unrelated_file(string included, string own, string code)
    {
        Write("other.yaml", $"scenario: {{instances: {{{included}}}}}");

        Assert.Null(Bind("[markets.yaml, other.yaml]", own));
        Assert.Equal(code, Assert.Single(_problems.Sorted()).Code);
    }

    [Fact]
    public void An_override_can_replace_the_list_of_files()
    {
        Write("other.yaml", Markets.Replace("80 %", "70 %", StringComparison.Ordinal));

        var campaign = Bind("[markets.yaml]", Pool, overrides: "include=[other.yaml]")!;

        Assert.Equal(0.7, GetValue(campaign, "eth", "volatility"), 1e-12);
    }

    [Fact]
    public void File_names_start_from_the_folder_of_the_included_file()
    {
        Write("fitted/prices.csv", "time,close\n2024-01-01,100\n2024-01-02,101\n2024-01-03,99\n");
        Write("fitted/inner.yaml", "scenario: {instances: {eth: {kind: replay-market, series: prices.csv}}}");
        Write("fitted/outer.yaml", "include: inner.yaml");

        Assert.Single(Bind("fitted/outer.yaml", Pool)!.Tables.All);
    }

    [Theory]
    [InlineData("scenario: {instances: {pool: {fees: 5 bps}}}", "UNKNOWN_KEY", "bad.yaml")]
    [InlineData("scenario: {instances: {pool: {fee: 500 %}}}", "RANGE", "bad.yaml")]
    [InlineData("scenario: {instances: {pol: {fee: 5 bps}}}", "INCLUDE_INSTANCE", "bad.yaml")]
    [InlineData("scenario: {tick: 1m}", "UNKNOWN_KEY", "bad.yaml")]
    [InlineData("paths: 5", "UNKNOWN_KEY", "bad.yaml")]
    [InlineData("[a, b]", "SHAPE", "bad.yaml")]
    [InlineData("include: bad.yaml", "INCLUDE", "bad.yaml")]
    [InlineData("include: missing.yaml", "INCLUDE", "bad.yaml")]
    [InlineData("include: secrets.env", "INCLUDE", "bad.yaml")]
    [InlineData("include: ../outside.yaml", "INPUT_FOLDER", "bad.yaml")]
    [InlineData("scenario: {instances: {eth: {volatility: 1 %/yr}}}", "INCLUDE_CONFLICT", "markets.yaml")]
    [InlineData(
        "scenario: {correlations: [{between: [btc, eth], correlation: 0}]}", "INCLUDE_CONFLICT", "markets.yaml")]
    [InlineData("scenario: {instances: {pool: {kind: gbm-market}}}", "INCLUDE_KIND", "campaign.yaml")]
    public void A_mistake_is_one_error_in_the_file_that_contains_it(string text, string code, string file)
    {
        Write("secrets.env", "token: 1");
        Write("bad.yaml", new string('\n', 20) + text);

        Assert.Null(Bind("[markets.yaml, bad.yaml]", Pool));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal((code, file), (error.Code, Path.GetFileName(error.File)));
        Assert.Equal(file == "bad.yaml", error.Line == 21);
    }

    [Theory]
    [InlineData(IncludedFiles.MaxDepth + 1, 1)]
    [InlineData(3, 20)]
    public void The_depth_and_the_number_of_files_are_bounded(int depth, int width)
    {
        for (var level = 1; level <= depth; level++)
        {
            var next = Enumerable.Repeat($"{level + 1}.yaml", level < depth ? width : 0);
            Write($"{level}.yaml", $"include: [{string.Join(", ", next)}]");
        }

        Assert.Null(Bind("[markets.yaml, 1.yaml]", Pool));
        Assert.Equal("INCLUDE", _problems.Sorted()[0].Code);
    }

    [Fact]
    public void A_text_without_a_folder_cannot_include_files()
    {
        Assert.Null(CampaignFile.Read("version: 1\ninclude: [markets.yaml]", BuiltInComponents.Catalog, _problems));
        Assert.Equal("INCLUDE", Assert.Single(_problems.Sorted()).Code);
    }

    private static double GetValue(Campaign campaign, string name, string parameter)
    {
        var instance = campaign.Instances.Single(candidate => candidate.Name == name);
        return instance.Kind.Parameters.Zip(instance.Values).Single(pair => pair.First.Name == parameter).Second;
    }

    private void Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private Campaign? Bind(string include, string instances, string correlations = "", params string[] overrides)
    {
        var text = $$"""
            version: 1
            campaign: included
            paths: 8
            include: {{include}}
            scenario: {horizon: 1d, tick: 1h, instances: { {{instances}} }, correlations: [{{correlations}}]}
            """;
        var path = Path.Combine(_folder, "campaign.yaml");
        return CampaignSource.Open(path, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, _problems)
            ?.Bind(overrides, _problems);
    }
}
