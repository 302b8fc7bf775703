namespace ScenarioGrid.Models.Tests.Kernel.Components;

public class NameWordsTests
{
    [Theory]
    [InlineData("badDebt", "bad debt")]
    [InlineData("liquidationThreshold", "liquidation threshold")]
    [InlineData("window", "window")]
    public void A_name_is_read_as_its_words(string name, string words) => Assert.Equal(words, NameWords.Of(name));
}
