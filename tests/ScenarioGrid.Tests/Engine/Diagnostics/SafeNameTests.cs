using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public class SafeNameTests
{
    [Theory]
    [InlineData("crisis-01", true)]
    [InlineData("_a.B_9-", true)]
    [InlineData("", false)]
    [InlineData(".hidden", false)]
    [InlineData("-flag", false)]
    [InlineData("..", false)]
    [InlineData("a/b", false)]
    [InlineData("a b", false)]
    [InlineData("vаult", false)]
    public void Only_names_that_are_safe_in_files_keys_and_URLs_are_valid(string text, bool isName) =>
        Assert.Equal(isName, SafeName.IsValid(text));

    [Fact]
    public void A_name_has_at_most_64_characters()
    {
        Assert.True(SafeName.IsValid(new string('a', 64)));
        Assert.False(SafeName.IsValid(new string('a', 65)));
    }

    [Theory]
    [InlineData("crisis", 3, "crisis-03")]
    [InlineData("crisis", 123, "crisis-123")]
    public void A_name_remains_valid_when_a_number_is_appended(string name, long number, string expected)
    {
        Assert.Equal(expected, SafeName.AppendNumber(name, number));
        var longest = SafeName.AppendNumber(new string('a', 64), number);
        Assert.True(SafeName.IsValid(longest), longest);
    }
}
