namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>A scenario and the recording of its reference run. Both are computed on first use.</summary>
internal sealed class Trial
{
    private readonly Lazy<PropertyCase> _case;
    private readonly Lazy<Recording> _recording;

    public Trial(Func<PropertyCase> draw)
    {
        _case = new Lazy<PropertyCase>(draw);
        _recording = new Lazy<Recording>(() => new PropertyRun(Case, Case.Paths).Record());
    }

    public PropertyCase Case => _case.Value;

    public Recording Recording => _recording.Value;
}
