using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the files, sections and settings mentioned in the operations guide exist.</summary>
public partial class OperationsTests
{
    private const string Guide = "docs/operations.md";

    private static readonly string Text = Repository.Read(Guide);

    [Fact]
    public void Links_from_the_guide_and_the_alerts_point_to_existing_sections()
    {
        var headings = Repository.Lines(Guide).Where(line => line.StartsWith('#'));
        var anchors = headings.Select(line => ToAnchor(line.TrimStart('#').Trim()));
        var links = Link().Matches(Text + Repository.Read("deploy/prometheus/alerts.yaml"));

        Violations.AssertNone(links.Select(link => link.Groups[1].Value).Except(anchors));
    }

    [Fact]
    public void Mentioned_files_exist() =>
        Violations.AssertNone(DeployedFile().Matches(Text).Select(m => m.Value.TrimEnd('.'))
        .Where(f => !Repository.Exists(f)));

    [Fact]
    public void Mentioned_settings_exist()
    {
        string[] clientSettings = ["SCENARIOGRID_CLUSTER", "SCENARIOGRID_TOKEN"];
        var mentioned = Setting().Matches(Text).Select(m => m.Value);

        Violations.AssertNone(mentioned.Except(SiloContract.Settings).Except(clientSettings));
    }

    private static string ToAnchor(string heading) => string.Concat(heading.ToLowerInvariant()
        .Where(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '_').Select(c => c == ' ' ? '-' : c));

    [GeneratedRegex(@"(?:\]\(|docs/operations\.md)#([\w-]+)")]
    private static partial Regex Link();

    [GeneratedRegex(@"\bdeploy/[\w./-]+")]
    private static partial Regex DeployedFile();

    [GeneratedRegex(@"\bSCENARIOGRID_[A-Z_]*[A-Z]\b")]
    private static partial Regex Setting();
}
