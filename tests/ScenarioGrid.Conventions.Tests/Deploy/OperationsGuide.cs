namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>The headings and sections of the operations guide.</summary>
internal static class OperationsGuide
{
    public const string File = "docs/operations.md";

    /// <summary>Returns the link anchors of all headings, in order.</summary>
    public static IEnumerable<string> ReadAnchors() => Repository.Lines(File)
        .Where(l => l.StartsWith('#')).Select(l => ToAnchor(l.TrimStart('#').Trim()));

    /// <summary>Returns the lines of each third-level section under a second-level heading, by anchor.</summary>
    public static IReadOnlyDictionary<string, List<string>> ReadSections(string chapter)
    {
        var sections = new OrderedDictionary<string, List<string>>();
        var lines = Repository.Lines(File).SkipWhile(l => l != $"## {chapter}").Skip(1)
            .TakeWhile(l => !l.StartsWith("## ", StringComparison.Ordinal));
        foreach (var line in lines)
        {
            if (line.StartsWith("### ", StringComparison.Ordinal))
            {
                sections.Add(ToAnchor(line[4..]), []);
            }
            else if (sections.Count > 0)
            {
                sections.GetAt(sections.Count - 1).Value.Add(line);
            }
        }

        return sections;
    }

    private static string ToAnchor(string heading) => string.Concat(heading.ToLowerInvariant()
        .Where(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '_').Select(c => c == ' ' ? '-' : c));
}
