using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the files, sections and settings mentioned in the operations guide exist.</summary>
public partial class OperationsTests
{
    private static readonly string Text = Repository.Read(OperationsGuide.File);

    [Fact]
    public void Internal_links_point_to_existing_sections() =>
        Violations.AssertNone(Link().Matches(Text).Select(m => m.Groups[1].Value)
        .Except(OperationsGuide.ReadAnchors()));

    [Fact]
    public void Mentioned_files_exist() =>
        Violations.AssertNone(DeployedFile().Matches(Text).Select(m => m.Value.TrimEnd('.'))
        .Where(f => !f.StartsWith("deploy/secrets", StringComparison.Ordinal) && !Repository.Exists(f)));

    [Fact]
    public void Mentioned_settings_exist() =>
        Violations.AssertNone(Setting().Matches(Text).Select(m => m.Value).Except(SiloContract.Settings));

    [Fact]
    public void Figures_in_the_guide_match_the_deployment_files()
    {
        Assert.Contains("appendfsync always", Repository.Lines("deploy/redis/redis.conf"));
        var wanted = Manifests.OfKind("HorizontalPodAutoscaler").Single()["spec"]["metrics"].Items.Single()
            ["external"]["target"]["averageValue"].Text;
        Assert.Contains($"{int.Parse(wanted):N0} in `scaling.yaml`", Text);
        Assert.Contains("grace period is 30 s", Text);
        Assert.Equal("30", Manifests.Pod(Manifests.Get("Deployment", "silo"))["terminationGracePeriodSeconds"].Text);
    }

    [GeneratedRegex(@"\]\(#([^)]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"\bdeploy/[\w./-]+")]
    private static partial Regex DeployedFile();

    [GeneratedRegex(@"\bSCENARIOGRID_[A-Z_]*[A-Z]\b")]
    private static partial Regex Setting();
}
