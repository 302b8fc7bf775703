using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Yaml;

public class CanonicalTextTests
{
    private const string Text = "version: 1\npaths: 8\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n";

    [Theory]
    [InlineData("# why\nversion: 1\npaths: 8 # few\n\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n")]
    [InlineData("{version: 1, paths: '8', sweep: {a.x: [1, 2], b.y: [3]}}")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x:\n    - 1\n    - \"2\"\n  b.y: [3]\n")]
    public void Comments_and_formatting_do_not_change_the_canonical_text(string other) =>
        Assert.Equal(CanonicalText.From(Text), CanonicalText.From(other));

    [Theory]
    [InlineData("version: 1\npaths: 9\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  b.y: [3]\n  a.x: [1, 2]\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x: [1, 2]\n  b.y: 3\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x: ['1, 2']\n  b.y: [3]\n")]
    public void Values_structure_and_sweep_order_change_the_canonical_text(string other) =>
        Assert.NotEqual(CanonicalText.From(Text), CanonicalText.From(other));

    [Fact]
    public void Unparsable_text_is_returned_unchanged() => Assert.Equal("a: [", CanonicalText.From("a: ["));
}
