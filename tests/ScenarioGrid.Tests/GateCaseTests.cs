using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Testing.Relations;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Testing.Relations;

namespace ScenarioGrid.Tests;

/// <summary>Tests of the verdicts of the campaigns in <c>tests/cases/gate</c>.</summary>
/// <remarks>
/// A case hides a risk that its twin, <c>NAME.twin.yaml</c>, states plainly. Neither may pass. The campaigns in
/// <c>controls</c> resemble the cases, but are sound. Those in <c>tests/cases/security</c> follow real thefts.
/// The first line of an unsound campaign names its status and the finding that explains it, as in
/// <c># Expected: Open HorizonTooShort</c>, or else <c>Rejected</c> and the code of its only error.
/// A line such as <c># Weaker: bridge.threshold=1</c> names a change that must not improve the status.
/// </remarks>
public class GateCaseTests
{
    private static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "gate");

    private static readonly string ControlFolder = Path.Combine(Folder, "controls");

    private static readonly string SecurityFolder = Path.Combine(Corpus.Root, "tests", "cases", "security");

    public static TheoryData<string> CasesAndTwins => ListCampaigns(Folder);

    public static TheoryData<string> Controls => ListCampaigns(ControlFolder);

    public static TheoryData<string> InsecureSystems => ListCampaigns(SecurityFolder);

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(InsecureSystems))]
    public async Task An_insecure_system_fails(string name) =>
        AssertRefused(RunStatus.Fail, FindingCode.LimitExceeded, await AssessAsync(SecurityFolder, name));

    [Theory]
    [MemberData(nameof(CasesAndTwins))]
    public async Task An_unsound_campaign_does_not_pass(string name)
    {
        var header = File.ReadLines(Path.Combine(Folder, name + ".yaml")).First();
        switch (header.Split(' '))
        {
            case ["#", "Expected:", "Rejected", var code]:
                var rejection = Assert.Throws<CampaignException>(() => Load(Folder, name));
                Assert.True(rejection.Diagnostics is [var only] && only.Code == code, rejection.Message);
                break;
            case ["#", "Expected:", var status and not nameof(RunStatus.Pass), var code]:
                var assessment = await AssessAsync(Folder, name);
                AssertRefused(Enum.Parse<RunStatus>(status), Enum.Parse<FindingCode>(code), assessment);
                foreach (var weakening in SmallSystem.ReadWeakenings(Path.Combine(Folder, name + ".yaml")))
                {
                    var weaker = await AssessAsync(Folder, name, weakening);
                    Assert.True(weaker.Status == RunStatus.Fail || weaker.Status == assessment.Status, weakening);
                }

                break;
            default:
                Assert.Fail($"{name}.yaml must start with '# Expected: STATUS CODE', and must not expect a pass.");
                break;
        }
    }

    [Theory]
    [MemberData(nameof(Controls))]
    public async Task A_sound_campaign_passes(string name)
    {
        var assessment = await AssessAsync(ControlFolder, name);
        Assert.True(assessment.Status == RunStatus.Pass && !GetErrors(assessment).Any(), Describe(assessment));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("hold-outlasts-horizon.twin", "long-hold-unprofitable")]
    [InlineData("purchase-outlasts-horizon.twin", "slow-purchase-unprofitable")]
    public async Task No_shorter_horizon_hides_a_slow_attack(string unsound, string control)
    {
        var checker = new RelationChecker(Load(Folder, unsound), Load(ControlFolder, control));

        var result = await checker.CheckAsync(Relation.EndBeforeLoss);

        Assert.True(result.Outcome != RelationOutcome.Violated, result.Details);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("fall: 7d", RunStatus.Fail)]
    [InlineData("fall: 7d, recovery: 24h", RunStatus.Pass)]
    public async Task Only_a_stated_recovery_saves_a_treasury_from_a_bear_market(string shape, RunStatus expected)
    {
        var text = TestCampaigns.ReadCase("bear-market-recovers").Replace("fall: 7d", shape, StringComparison.Ordinal);

        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });

        Assert.Equal(expected, result.Assessment.Status);
    }

    private static void AssertRefused(RunStatus status, FindingCode reason, RunAssessment assessment) => Assert.True(
        assessment.Status == status && GetErrors(assessment).Contains(reason),
        $"Expected {status} because of {reason}. {Describe(assessment)}");

    private static IEnumerable<FindingCode> GetErrors(RunAssessment assessment) =>
        assessment.Findings.Where(finding => finding.Severity == FindingSeverity.Error).Select(finding => finding.Code);

    private static Campaign Load(string folder, string name, params string[] overrides) =>
        CampaignLoader.Load(Path.Combine(folder, name + ".yaml"), BuiltInComponents.Catalog, overrides);

    private static TheoryData<string> ListCampaigns(string folder) =>
        [.. Directory.GetFiles(folder, "*.yaml").Select(file => Path.GetFileNameWithoutExtension(file))];

    private static async Task<RunAssessment> AssessAsync(string folder, string name, params string[] overrides)
    {
        var campaign = Load(folder, name, overrides);
        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });
        return result.Assessment;
    }

    private static string Describe(RunAssessment assessment)
    {
        var findings = assessment.Findings.Select(
            finding => $"{finding.Severity} {finding.Code} {finding.Subject} {string.Join(' ', finding.Figures)}");
        return $"The status is {assessment.Status}.\n{string.Join('\n', findings)}";
    }
}
