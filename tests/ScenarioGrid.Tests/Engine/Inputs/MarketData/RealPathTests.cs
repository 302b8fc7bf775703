using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

/// <summary>A simulated file system has network shares as Windows does, and records every access.</summary>
public class RealPathTests
{
    private const string Folder = "//office/risk/campaigns";

    private readonly List<string> _accessed = [];

    private readonly Dictionary<string, string> _links = new()
    {
        [$"{Folder}/hostile.yaml"] = "//attacker/share/x.yaml",
        [$"{Folder}/hostile"] = "//attacker/share",
        [$"{Folder}/indirect.yaml"] = "hostile/x.yaml",
        [$"{Folder}/latest.yaml"] = "//archive/books/2026/x.yaml",
    };

    [Theory]
    [InlineData("//attacker/share/x.yaml")]
    [InlineData("//office/payroll/x.yaml")]
    [InlineData("//office/risky/x.yaml")]
    [InlineData("hostile.yaml")]
    [InlineData("hostile/x.yaml")]
    [InlineData("indirect.yaml")]
    [InlineData("latest.yaml")]
    public void A_name_on_another_share_is_rejected_without_accessing_that_share(string name)
    {
        Assert.Null(Resolve(name, Folder));
        Assert.Equal(["//office/risk"], _accessed.Select(GetRoot).Distinct());
    }

    [Theory]
    [InlineData("x.yaml", $"{Folder}/x.yaml")]
    [InlineData($"{Folder}/x.yaml", $"{Folder}/x.yaml")]
    [InlineData("latest.yaml", "//archive/books/2026/x.yaml")]
    public void A_campaign_and_its_data_may_lie_on_shares(string name, string expected) =>
        Assert.Equal(expected, Resolve(name, Folder, "//archive/books/2026"));

    private static string WithSlashes(string path) => path.Replace('\\', '/');

    private static string GetRoot(string path) =>
        WithSlashes(path).Split('/') is ["", "", var host, var share, ..] ? $"//{host}/{share}" : "";

    private string? GetTarget(string path)
    {
        _accessed.Add(path);
        return _links.GetValueOrDefault(WithSlashes(path));
    }

    private string? Resolve(string name, params string[] allowed)
    {
        var path = RealPath.ResolveBelow(Folder, name, allowed, new LinkReader(GetRoot, GetTarget));
        return path is null ? null : WithSlashes(path);
    }
}
