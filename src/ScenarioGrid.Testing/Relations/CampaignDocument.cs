using System.Globalization;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Relations;

/// <summary>An editable copy of the text of a campaign.</summary>
internal sealed class CampaignDocument
{
    private readonly Campaign _original;
    private readonly YamlStream _stream = [];

    public CampaignDocument(Campaign original)
    {
        _original = original;
        _stream.Load(new StringReader(original.Text));
    }

    public YamlMappingNode Root => (YamlMappingNode)_stream.Documents[0].RootNode;

    public YamlMappingNode Scenario => (YamlMappingNode)Root["scenario"];

    public YamlMappingNode Instances => (YamlMappingNode)Scenario["instances"];

    public YamlSequenceNode Stress => (YamlSequenceNode)Scenario["stress"];

    /// <summary>Returns a top-level section, and adds it if it is missing.</summary>
    public YamlMappingNode GetSection(string key)
    {
        Root.Children.TryAdd(key, new YamlMappingNode());
        return (YamlMappingNode)Root[key];
    }

    /// <summary>Adds a copy of an instance of the original campaign, and returns the copy.</summary>
    public YamlMappingNode AddCopy(string instance, string name)
    {
        // Nodes that occur twice in one document would be written as aliases, which campaigns do not allow.
        var copy = (YamlMappingNode)new CampaignDocument(_original).Instances[instance];
        Instances.Add(name, copy);
        return copy;
    }

    /// <summary>Returns the edited campaign, or null after reporting its errors.</summary>
    public Campaign? TryLoad(DiagnosticBag errors) => CampaignFile.Read(
        _original.Name, Encoding.UTF8.GetBytes(ToString()), _original.Catalog, errors, _original.Tables);

    /// <summary>Returns the edited campaign, which must be valid.</summary>
    public Campaign Load()
    {
        var errors = new DiagnosticBag();
        return TryLoad(errors) ?? throw new ComponentAssertionException($"A variant is invalid: {errors}\n{this}");
    }

    public override string ToString()
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        _stream.Save(text, assignAnchors: false);
        return text.ToString();
    }
}
