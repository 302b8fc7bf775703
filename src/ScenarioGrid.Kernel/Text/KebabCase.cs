namespace ScenarioGrid.Kernel.Text;

/// <summary>The spelling of C# names in campaign files, with hyphens between lower-case words.</summary>
internal static class KebabCase
{
    /// <summary>Converts a PascalCase name: <c>MostProfitable</c> becomes <c>most-profitable</c>.</summary>
    public static string From(string name)
    {
        var text = new System.Text.StringBuilder();
        for (var i = 0; i < name.Length; i++)
        {
            var isWordStart = i > 0
                && (char.IsUpper(name[i]) || (char.IsDigit(name[i]) && !char.IsDigit(name[i - 1])));
            text.Append(isWordStart ? "-" : "").Append(char.ToLowerInvariant(name[i]));
        }

        return text.ToString();
    }
}
