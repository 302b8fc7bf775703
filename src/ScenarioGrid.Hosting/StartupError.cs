namespace ScenarioGrid.Hosting;

/// <summary>The one-line description of a failure to start the silo.</summary>
internal static class StartupError
{
    /// <summary>Describes the innermost exception. The outer ones only report that starting failed.</summary>
    public static string Describe(Exception e)
    {
        while ((e is AggregateException many ? many.InnerExceptions.FirstOrDefault() : e.InnerException) is { } inner)
        {
            e = inner;
        }

        return $"{e.GetType().Name}: {e.Message}";
    }
}
