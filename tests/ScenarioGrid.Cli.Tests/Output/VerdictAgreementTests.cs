using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>The comparison of all outputs for the gate's cases and the examples.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class VerdictAgreementTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public static TheoryData<string> GateCases => ListCampaigns("tests", "cases", "gate");

    public static TheoryData<string> Examples => ListCampaigns("examples");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(GateCases), DisableDiscoveryEnumeration = true)]
    public Task All_outputs_agree_on_every_configuration_of_a_gate_case(string file) => CompareAsync(file);

    [Theory]
    [MemberData(nameof(Examples), DisableDiscoveryEnumeration = true)]
    public Task All_outputs_agree_on_every_configuration_of_an_example(string file)
    {
        // Whole sweeps take minutes each, so only their first cell and the judged ones run.
        var campaign = CampaignLoader.Load(Repository.Path(file), BuiltInComponents.Catalog);
        long?[] cells = [0, campaign.Current, campaign.Proposal];
        var only = $"sweep.only=[{string.Join(", ", cells.OfType<long>().Distinct().Order())}]";
        string[] subset = campaign.Sweep.Cells > cells.Length ? ["--set", only] : [];
        return CompareAsync(file, ["--paths", "8", "--set", "extraPaths=0", .. subset]);
    }

    private static TheoryData<string> ListCampaigns(params string[] folder)
    {
        var files = Directory.GetFiles(Repository.Path(folder), "*.yaml", SearchOption.AllDirectories);
        return [.. files.Where(IsCampaign).Select(file => Path.GetRelativePath(Repository.Path(), file))];
    }

    /// <summary>Returns false for a model check, and for a case that the loader rejects on purpose.</summary>
    private static bool IsCampaign(string file)
    {
        try
        {
            CampaignLoader.Load(file, BuiltInComponents.Catalog);
            return true;
        }
        catch (CampaignException)
        {
            return false;
        }
    }

    private async Task CompareAsync(string file, params string[] options)
    {
        string[] command = ["run", Repository.Path(file), "--runs", _folder.Path, "--id", "compared", .. options];
        var ended = await ConsoleRun.RunAsync(command);

        Assert.True(ended.Exit is 0 or 98 or 99, ended.Error);
        await VerdictOutputs.AssertAgreementAsync(_folder["compared"]);
    }
}
