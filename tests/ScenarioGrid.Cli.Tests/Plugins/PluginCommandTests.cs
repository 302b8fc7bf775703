using System.Security.Cryptography;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Plugins;

/// <summary>The commands that work on this machine, with the kinds of a plug-in.</summary>
[Collection(SmallRun.Collection)]
public sealed class PluginCommandTests : IDisposable
{
    private readonly TempFolder _runs = new();

    private RunManifest Manifest => RunManifest.Read(Path.Combine(_runs["first"], "manifest.json"));

    public void Dispose() => _runs.Dispose();

    [Fact]
    public async Task A_campaign_cannot_use_a_kind_whose_plug_in_is_not_loaded()
    {
        var ended = (await ConsoleRun.RunAsync("validate", PluginCopy.Campaign)).Expect(ExitCode.Usage);

        Assert.Contains("UNKNOWN_KIND", ended.Error + ended.Out);
    }

    [Theory]
    [InlineData("validate")]
    [InlineData("plan")]
    [InlineData("trace", "--cell", "0")]
    public async Task Commands_that_read_a_campaign_file_accept_plug_in_kinds(params string[] command) =>
        (await WithPluginAsync([.. command, PluginCopy.Campaign])).Expect(ExitCode.Ok);

    [Fact]
    public async Task A_run_records_its_plug_in_and_has_the_results_of_the_library()
    {
        await RunAsync();

        var recorded = Assert.Single(Manifest.Plugins!);
        var sha256 = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(PluginCopy.Original)));
        Assert.Equal((PluginCopy.Name, sha256), (recorded.Name, recorded.Sha256));

        var catalog = PluginLoader.Load(BuiltInComponents.Catalog, [PluginCopy.Original]);
        var library = await CampaignRunner.RunAsync(CampaignLoader.Load(PluginCopy.Campaign, catalog));
        Assert.Equal(Manifest.ResultHash, library.ResultHash);
        Assert.Equal(100e3 * 0.05 / 365, library.GetEstimate(0, "fund.carryingCost.mean").Value, tolerance: 0.02);
        Assert.True(library.GetEstimate(0, "fund.shortfall.mean").Value > 0);
        Assert.Equal(0, library.GetEstimate(1, "fund.shortfall.mean").Value);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_is_read_without_its_plug_in_and_names_it_when_it_must_compute()
    {
        await RunAsync();

        (await ConsoleRun.RunAsync("show", "first", "--runs", _runs.Path)).Expect(ExitCode.Ok);
        string[][] commands = [["verify"], ["trace", "--cell", "0"], ["resume"]];
        foreach (var command in commands)
        {
            string[] arguments = [.. command, "first", "--runs", _runs.Path];
            (await WithPluginAsync(arguments)).Expect(ExitCode.Ok);

            var without = (await ConsoleRun.RunAsync(arguments)).Expect(ExitCode.NotFound);
            Assert.StartsWith("PLUGIN_MISSING", Assert.Single(without.ErrorLines));
            Assert.Contains($"{PluginCopy.Name}.dll", without.Error);
        }
    }

    [Fact]
    public async Task A_run_that_uses_only_built_in_kinds_opens_without_the_plug_ins_that_were_loaded()
    {
        (await WithPluginAsync("run", SmallRun.File, "--runs", _runs.Path, "--id", "first")).Expect(ExitCode.Ok);

        Assert.Null(Manifest.Plugins);
        (await ConsoleRun.RunAsync("verify", "first", "--runs", _runs.Path)).Expect(ExitCode.Ok);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData($"{PluginCopy.Name}.dll")]
    [InlineData($"{PluginCopy.Name}.Formulas.dll")]
    public async Task Another_build_with_the_same_measures_can_show_a_run_but_not_resume_it(string changedFile)
    {
        await RunAsync();
        using var rebuilt = new PluginCopy().Touch(changedFile);
        string[] arguments = ["first", "--runs", _runs.Path, "--plugin", rebuilt.Dll];

        (await ConsoleRun.RunAsync(["show", .. arguments])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["resume", .. arguments])).Expect(ExitCode.Usage);
    }

    [Fact]
    public async Task Stored_results_keep_their_names_with_a_build_whose_measures_are_in_another_order()
    {
        // Both builds have two measures, and the campaign names only the one that they have in common.
        await RunAsync("--set", "objectives={robustness: minimise fund.shortfall.mean}");
        using var rebuilt = new PluginCopy().Rename("CarryingCost", "TreasuryCost");

        string[] export = ["export", "first", "--runs", _runs.Path];
        var exported = await ConsoleRun.RunAsync([.. export, "--plugin", rebuilt.Dll]);
        var verified = await ConsoleRun.RunAsync("verify", "first", "--runs", _runs.Path, "--plugin", rebuilt.Dll);

        Assert.Contains("fund.carryingCost.mean", exported.Out);
        Assert.Equal((await WithPluginAsync(export)).Out, exported.Out);
        Assert.StartsWith("OTHER_VERSION", Assert.Single(verified.Expect(ExitCode.Usage).ErrorLines));
    }

    [Fact]
    public async Task A_kind_without_an_example_gets_a_valid_one()
    {
        var page = JsonNode.Parse((await WithPluginAsync("explain", "reserve-fund", "-o", "json")).Out)!;
        var example = page["example"]!.ToString().ReplaceLineEndings("\n  ");
        await File.WriteAllTextAsync(
            _runs["c.yaml"], $"version: 1\ncampaign: c\nseed: 1\npaths: 8\nscenario:\n  horizon: 1h\n  {example}");

        (await WithPluginAsync("validate", _runs["c.yaml"])).Expect(ExitCode.Ok);
        Assert.Contains("reserve", page["mainParameters"]!.AsArray().GetValues<string>());
    }

    [Theory]
    [InlineData("explain", "reserve-fund.reserve")]
    [InlineData("schema")]
    public async Task Descriptions_come_from_the_xml_file_next_to_the_plug_in(params string[] command)
    {
        const string Description = "Capital that absorbs the loss of a tick";
        var documented = (await WithPluginAsync(command)).Expect(ExitCode.Ok);
        Assert.Contains(Description, documented.Out);
        Assert.Empty(documented.Error);

        using var bare = new PluginCopy();
        File.Delete(bare[$"{PluginCopy.Name}.xml"]);
        var undocumented = (await ConsoleRun.RunAsync([.. command, "--plugin", bare.Dll])).Expect(ExitCode.Ok);
        Assert.Contains("reserve-fund", undocumented.Out);
        Assert.DoesNotContain(Description, undocumented.Out);
        Assert.Contains($"{PluginCopy.Name}.xml is missing", Assert.Single(undocumented.ErrorLines));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_pages_show_plug_in_kinds_and_runs_that_use_them()
    {
        await RunAsync();
        var catalog = PluginLoader.Load(BuiltInComponents.Catalog, [PluginCopy.Original]);
        await using var site = await PageSite.StartAsync(UiCommand.OpenFolder(_runs.Path, catalog));

        Assert.Contains("reserve-fund", await site.Client.GetStringAsync("/what-if/completions.json"));
        Assert.Contains("reserve fund", await site.Client.GetStringAsync("/runs/first/replay"));
    }

    [Fact]
    public async Task The_version_depends_on_the_content_of_a_plug_in_and_not_on_its_path()
    {
        using var copy = new PluginCopy();

        var original = (await WithPluginAsync("version")).Expect(ExitCode.Ok);
        var copied = await ConsoleRun.RunAsync("version", "--plugin", copy.Dll, "--plugin", PluginCopy.Original);

        Assert.Contains($"{PluginCopy.Name}@", original.Out);
        Assert.Equal(original.Out, copied.Out);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_environment_names_plug_ins_when_the_command_line_does_not()
    {
        using var child = CliProcess.StartWith(
            new() { [PluginLoader.EnvironmentVariable] = PluginCopy.Original }, "validate", PluginCopy.Campaign);

        (await child.WaitForExitAsync()).Expect(ExitCode.Ok);
    }

    private static Task<CliResult> WithPluginAsync(params string[] arguments) =>
        ConsoleRun.RunAsync([.. arguments, "--plugin", PluginCopy.Original]);

    private async Task RunAsync(params string[] options) =>
        (await WithPluginAsync(["run", PluginCopy.Campaign, "--runs", _runs.Path, "--id", "first", .. options]))
            .Expect(ExitCode.Ok);
}
