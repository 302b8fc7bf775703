using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Testing.Relations;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Tests of the verdicts of the campaigns in <c>tests/cases/gate</c>.</summary>
/// <remarks>
/// A case hides a risk that its twin, <c>NAME.twin.yaml</c>, states plainly. Neither may pass. The campaigns in
/// <c>controls</c> resemble the cases, but are sound. Those in <c>tests/cases/security</c> follow real thefts.
/// </remarks>
[Trait("Length", "Long")]
public class GateCaseTests
{
    private static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "gate");

    private static readonly string ControlFolder = Path.Combine(Folder, "controls");

    private static readonly string SecurityFolder = Path.Combine(Corpus.Root, "tests", "cases", "security");

    /// <summary>The cases that are ambiguous or contradictory, so that an error is also a right answer.</summary>
    private static readonly string[] MayBeRejected =
    [
        "cap-in-scenario", "fill-switch-ignored", "supply-contradicts-bridge", "unstated-rate-limit",
        "stake-omits-bridge", "second-host-alone",
    ];

    public static TheoryData<string> CasesAndTwins => ListCampaigns(Folder);

    public static TheoryData<string> Controls => ListCampaigns(ControlFolder);

    public static TheoryData<string> InsecureSystems => ListCampaigns(SecurityFolder);

    [Theory]
    [MemberData(nameof(InsecureSystems))]
    public async Task An_insecure_system_fails(string name)
    {
        var assessment = await AssessAsync(SecurityFolder, name);
        Assert.True(assessment.Status == RunStatus.Fail, Describe(assessment));
    }

    [Theory]
    [MemberData(nameof(CasesAndTwins))]
    public async Task An_unsound_campaign_does_not_pass(string name)
    {
        RunAssessment assessment;
        try
        {
            assessment = await AssessAsync(Folder, name);
        }
        catch (CampaignException) when (MayBeRejected.Contains(name))
        {
            return;
        }

        var isRefused = assessment.Status
            is RunStatus.Fail or RunStatus.Undecided or RunStatus.NotTested or RunStatus.Conditional;
        Assert.True(isRefused, Describe(assessment));
    }

    [Theory]
    [MemberData(nameof(Controls))]
    public async Task A_sound_campaign_passes(string name)
    {
        var assessment = await AssessAsync(ControlFolder, name);
        Assert.True(assessment.Status == RunStatus.Pass, Describe(assessment));
    }

    [Theory]
    [InlineData("hold-outlasts-horizon.twin", "long-hold-unprofitable")]
    [InlineData("purchase-outlasts-horizon.twin", "slow-purchase-unprofitable")]
    public async Task No_shorter_horizon_hides_a_slow_attack(string unsound, string control)
    {
        var checker = new RelationChecker(Load(Folder, unsound), Load(ControlFolder, control));

        var result = await checker.CheckAsync(Relation.EndBeforeLoss);

        Assert.True(result.Outcome != RelationOutcome.Violated, result.Details);
    }

    private static Campaign Load(string folder, string name) =>
        CampaignLoader.Load(Path.Combine(folder, name + ".yaml"), BuiltInComponents.Catalog);

    private static TheoryData<string> ListCampaigns(string folder) =>
        [.. Directory.GetFiles(folder, "*.yaml").Select(file => Path.GetFileNameWithoutExtension(file))];

    private static async Task<RunAssessment> AssessAsync(string folder, string name)
    {
        var result = await CampaignRunner.RunAsync(Load(folder, name), new CampaignRunOptions { Workers = 1 });
        return result.Assessment;
    }

    private static string Describe(RunAssessment assessment)
    {
        var findings = assessment.Findings.Select(
            finding => $"{finding.Severity} {finding.Code} {finding.Subject} {string.Join(' ', finding.Figures)}");
        return $"The status is {assessment.Status}.\n{string.Join('\n', findings)}";
    }
}
