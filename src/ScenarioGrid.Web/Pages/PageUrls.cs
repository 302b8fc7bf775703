namespace ScenarioGrid.Web.Pages;

/// <summary>The URLs of the pages, relative to the base URL of a session. Most are also route patterns.</summary>
internal static class PageUrls
{
    public const string Home = "./";
    public const string Login = "login";
    public const string WhatIf = "what-if";
    public const string Cluster = "cluster";
    public const string Compare = "compare";
    public const string Monitors = "monitors";
    public const string Instances = "instances";

    /// <summary>The replay of a path, relative to a run.</summary>
    public const string Replay = "/replay";

    public static string ForRun(string id) => $"runs/{Uri.EscapeDataString(id)}";

    public static string ForWhatIf(string source) => $"{WhatIf}?source={Uri.EscapeDataString(source)}";

    public static string ForMonitor(string name) => $"{Monitors}/{Uri.EscapeDataString(name)}";

    public static string ForInstance(string owner, string name) =>
        $"{Instances}/{Uri.EscapeDataString($"{owner}:{name}")}";

    public static string ForComparison(string baseline, string candidate, bool takesChoices = false) =>
        $"{Compare}?a={Uri.EscapeDataString(baseline)}&b={Uri.EscapeDataString(candidate)}"
        + (takesChoices ? "&chosen" : "");

    /// <summary>Returns the query string that selects a path of a cell.</summary>
    public static string CreatePathQuery(long cell, string path, long stressCase) =>
        $"?cell={cell}&path={Uri.EscapeDataString(path)}" + (stressCase == 0 ? "" : $"&case={stressCase}");
}
