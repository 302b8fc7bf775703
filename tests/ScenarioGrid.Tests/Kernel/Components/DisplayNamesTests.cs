using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Kernel.Components;

public class DisplayNamesTests
{
    [Theory]
    [InlineData("badDebt", "bad debt")]
    [InlineData("liquidationThreshold", "liquidation threshold")]
    [InlineData("window", "window")]
    public void An_identifier_is_split_into_words(string name, string words) =>
        Assert.Equal(words, DisplayNames.FromIdentifier(name));
}
