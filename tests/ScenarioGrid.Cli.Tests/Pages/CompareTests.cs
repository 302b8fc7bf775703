namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page that compares two runs.</summary>
[Collection(SmallRun.Collection)]
public partial class CompareTests
{
    [Fact]
    public async Task A_comparison_needs_exactly_two_existing_runs()
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "first", 3, limit: 80);
        SyntheticRun.Write(site.Root, "second", 3, limit: 80);

        Assert.Contains(
            "name=\"run\" value=\"first\"", await site.Client.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("id=\"campaigns\"",
            await site.Client.GetStringAsync("/compare?run=first&run=second"), StringComparison.Ordinal);
        Assert.Contains(
            "Select two runs", await site.Client.GetStringAsync("/compare?run=first"), StringComparison.Ordinal);
        Assert.Contains("There is no run &#39;third&#39;",
            await site.Client.GetStringAsync("/compare?a=first&b=third"), StringComparison.Ordinal);
    }
}
